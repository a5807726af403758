package dev.anachron.cli.result;

import dev.anachron.cli.option.ScenarioArguments;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Headline;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.load.Loaded;
import dev.anachron.run.replay.FreshRun;
import dev.anachron.run.replay.Verification;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code anachron verify}: checks that repeated runs are equal. */
@Command(
        name = "verify",
        description = "Runs a scenario twice here and once in a new Java process, and compares the"
                + " runs.")
public final class VerifyCommand extends Subcommand {
    @Mixin
    ScenarioArguments arguments;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = terminal();
        return verify(
                arguments.load(), FreshRun.class, terminal, arguments.headline(terminal, true));
    }

    /**
     * Verifies a scenario, prints the result and returns the exit code.
     *
     * @param main the main class for the new Java process; see {@link FreshRun#serve}
     */
    static int verify(Loaded loaded, Class<?> main, Terminal terminal, Headline headline)
            throws Exception {
        List<Verification.Compared> compared = Verification.of(loaded, main, headline);
        compared.forEach(comparison -> print(comparison, terminal));
        return compared.stream().allMatch(Verification.Compared::same) ? Exit.OK : Exit.NOT_MET;
    }

    private static void print(Verification.Compared compared, Terminal terminal) {
        if (compared.difference().isPresent()) {
            print(compared, compared.difference().get(), terminal);
            return;
        }
        terminal.line(compared.variant() + ": " + terminal.good("same")
                + (Verification.processes() == 1
                        ? " three times "
                        : " in " + (Verification.processes() + 1) + " processes ")
                + compared.hash());
    }

    private static void print(
            Verification.Compared compared, Verification.Difference difference, Terminal terminal) {
        terminal.line(compared.variant() + ": " + terminal.bad("differs")
                + (difference.here() ? " in the same Java" : " in a fresh Java"));
        terminal.line("  first   " + compared.hash());
        terminal.line("  second  " + difference.hash());
        if (difference.parting().isPresent()) {
            terminal.line("  " + difference.parting().get().sentence());
            new Partings(terminal, "first", "second").print(difference.parting().get());
        } else {
            terminal.line("  The events read the same"
                    + (difference.draws().isEmpty()
                            ? "; what differs is not in their text."
                            : "."));
        }
        if (!difference.draws().isEmpty()) {
            terminal.line("  Draws from random streams, first → second:");
            difference.draws().forEach(line -> terminal.line("    " + line));
        }
    }
}
