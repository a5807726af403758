package dev.anachron.cli.result;

import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Headline;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.load.Loaded;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.report.JarChecksum;
import dev.anachron.result.StoredResult;
import dev.anachron.run.Version;
import dev.anachron.run.replay.Regression;
import dev.anachron.run.replay.Replay;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code anachron replay}: repeats a run and compares the results. */
@Command(name = "replay", description = "Repeats the run of a result and compares the hashes.")
public final class ReplayCommand extends Subcommand {
    @Parameters(paramLabel = "RESULT", description = "A result folder or any part of it.")
    Path result;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = terminal();
        StoredResult stored = ResultSearch.from(result);
        boolean otherVersion = !stored.version().equals(Version.text());
        if (otherVersion) {
            terminal.err()
                    .println("anachron: warning: Anachron " + stored.version()
                            + " made this result, this is " + Version.text()
                            + "; a difference may come from that; " + TestText.UPGRADING);
        }
        for (JarChecksum jar : stored.jars()) {
            if (!OwnProtocols.jars().contains(jar)) {
                boolean changed = OwnProtocols.jars().stream()
                        .anyMatch(given -> given.name().equals(jar.name()));
                terminal.err()
                        .println("anachron: warning: this result was made with " + jar.name()
                                + (changed
                                        ? " of another checksum"
                                        : ", which --with does not name")
                                + "; a difference may come from that");
            }
        }
        Loaded loaded = Replay.load(stored);
        Headline headline = new Headline(terminal, true, List.of(), loaded.notices());
        List<Replay.Compared> compared = Replay.of(stored, loaded.scenario(), headline);
        for (Replay.Compared one : compared) {
            print(one, terminal);
            // Judging takes longer than hashing, so it is done only if something may have changed.
            if (otherVersion || !one.same()) {
                Regression.Compared closer = Regression.of(stored, one.variant());
                if (!closer.same() || !closer.numbers().isEmpty()) {
                    new TestText(terminal).explain(closer);
                }
            }
        }
        return compared.stream().allMatch(Replay.Compared::same) ? Exit.OK : Exit.NOT_MET;
    }

    private static void print(Replay.Compared one, Terminal terminal) {
        if (one.same()) {
            terminal.out().println(one.variant() + ": " + terminal.good("same") + " " + one.now());
        } else {
            terminal.out().println(one.variant() + ": " + terminal.bad("differs"));
            terminal.out().println("  in the result  " + one.stored());
            terminal.out().println("  now            " + one.now());
        }
    }
}
