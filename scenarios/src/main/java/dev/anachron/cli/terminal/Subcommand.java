package dev.anachron.cli.terminal;

import dev.anachron.text.Nearest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    private final List<EarlierFiles> earlier = new ArrayList<>();

    /** Remembers the result in a folder, for {@link #tellReplaced} at the command's end. */
    public final void mayReplace(Path folder) {
        earlier.add(EarlierFiles.in(folder));
    }

    public final void tellReplaced() {
        earlier.forEach(files -> files.tellReplaced(terminal().err()));
    }

    public final Terminal terminal() {
        return Terminal.of(spec.commandLine());
    }

    /** Prints a line on standard output. */
    public final void line(String text) {
        spec.commandLine().getOut().println(text);
    }

    /** Prints sentences, and breaks them to fit the terminal. */
    public final void say(String text) {
        terminal().say(text);
    }

    /** The error for a name that is none of the possible ones, with the nearest of them. */
    public final ParameterException unknown(String what, String name, List<String> possible) {
        return usage("unknown " + what + " '" + name + "'" + Nearest.expectation(name, possible));
    }

    /** The error for wrong arguments. */
    public final ParameterException usage(String why) {
        return new ParameterException(spec.commandLine(), why);
    }
}
