package dev.anachron.cli.result;

import dev.anachron.cli.run.LongTranscript;
import dev.anachron.cli.run.ShortTranscript;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Headline;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.load.Loaded;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.report.Judged;
import dev.anachron.report.content.JarChecksum;
import dev.anachron.report.content.Report;
import dev.anachron.result.StoredResult;
import dev.anachron.run.Runs;
import dev.anachron.run.Shell;
import dev.anachron.run.Version;
import dev.anachron.run.replay.Regression;
import dev.anachron.run.replay.Replay;
import dev.anachron.store.TraceStores;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code anachron replay}: repeats a run and compares the results. */
@Command(
        name = "replay",
        description = "Repeats the run of a result, shows it, and compares the events.")
public final class ReplayCommand extends Subcommand {
    @Parameters(paramLabel = "RESULT", description = "A result folder or any part of it.")
    Path result;

    @Option(
            names = "--details",
            description = "Print the first different events, and all verdicts and stories.")
    boolean details;

    @Override
    public Integer call() throws Exception {
        StoredResult stored = ResultSearch.enclosing(result);
        warnOfOtherBuild(stored);
        Loaded loaded = Replay.load(stored);
        try (TraceStores stores = TraceStores.temporary()) {
            Report report = Runs.report(
                    loaded.scenario(),
                    Runs.Simulator.keeping(stores),
                    new Headline(terminal(), true, "", List.of(), loaded.notices())
                            .withSetUp(!details, List.of()),
                    UnaryOperator.identity(),
                    Shell.found(stored.folder()));
            List<Regression.VariantComparison> compared = Regression.of(stored, report.variants());
            if (!stored.version().equals(Version.text())
                    || !compared.stream().allMatch(Regression.VariantComparison::passes)) {
                line("");
                compared.forEach(comparison ->
                        new TestText(terminal(), details).outcome("", comparison, stored.folder()));
            }
            if (details) {
                new LongTranscript(terminal(), report).print();
                line("");
            } else {
                new ShortTranscript(terminal(), report).print();
            }
            for (Judged judged : report.variants()) {
                printHashes(
                        stored.variant(judged.variant().name()), judged.trace().hash());
            }
            boolean same = compared.stream().allMatch(Regression.VariantComparison::sameEvents);
            line(
                    same
                            ? "All events were the same as in the stored run."
                            : "This run is not the stored one."
                                    + (details
                                            ? ""
                                            : " --details shows the first different events."));
            return same ? Exit.OK : Exit.NOT_MET;
        }
    }

    private void warnOfOtherBuild(StoredResult stored) {

        if (!stored.version().equals(Version.text())) {
            terminal()
                    .remark("anachron: warning: Anachron " + stored.version()
                            + " made this result, this is " + Version.text()
                            + "; a difference may come from that; " + TestText.UPGRADING);
        }
        for (JarChecksum jar : stored.jars()) {
            if (!OwnProtocols.jars().contains(jar)) {
                boolean changed = OwnProtocols.jars().stream()
                        .anyMatch(given -> given.name().equals(jar.name()));
                terminal()
                        .remark("anachron: warning: this result was made with " + jar.name()
                                + (changed
                                        ? " of another checksum"
                                        : ", which --with does not name")
                                + "; a difference may come from that");
            }
        }
    }

    private void printHashes(StoredResult.Variant stored, String now) {
        boolean same = stored.traceHash().equals(now);
        line(stored.name() + ": "
                + (same ? terminal().good("same") + " " + now : terminal().bad("differs")));
        if (details && !same) {
            line("  in the result  " + stored.traceHash());
            line("  now            " + now);
        }
    }
}
