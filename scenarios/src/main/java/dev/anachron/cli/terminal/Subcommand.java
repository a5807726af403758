package dev.anachron.cli.terminal;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command with its output. Its call returns one of the codes in {@link Exit}. */
@Command
public abstract class Subcommand implements Callable<Integer> {
    @Spec
    public CommandSpec spec;

    public final Terminal terminal() {
        return Terminal.of(spec.commandLine());
    }

    /** Prints a line on standard output. */
    public final void line(String text) {
        spec.commandLine().getOut().println(text);
    }

    /** The error for wrong arguments. */
    public final ParameterException usage(String why) {
        return new ParameterException(spec.commandLine(), why);
    }
}
