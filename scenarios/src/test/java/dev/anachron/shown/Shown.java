package dev.anachron.shown;

import dev.anachron.cli.run.LongTranscript;
import dev.anachron.cli.run.ShortTranscript;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.page.PageView;
import dev.anachron.page.VariantView;
import dev.anachron.picture.model.Drawing;
import dev.anachron.report.content.Report;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** What terminal and page show of a scenario. */
record Shown(Report report, PageView page) {
    static final Path FOLDER = Path.of("src/test/resources/dev/anachron/shown");

    static Shown ofFile(String name, String... sets) throws Exception {
        return of(Files.readString(FOLDER.resolve(name + ".yaml")), sets);
    }

    /** Its clients both read, wait for each answer, and repeat their requests. */
    static Shown ofClosedDethronedLeader() throws Exception {
        return of(
                Files.readString(Path.of("catalogue/raft/dethroned-leader.yaml")),
                "clients.c1.arrivals=closed",
                "clients.c1.retry=100ms",
                "clients.c2={ name: c2, workload: { register: { keys: 1, reads: 10%, values: counted } },"
                        + " rate: 50/s, arrivals: closed, from: 1962ms, retry: 50ms }");
    }

    static Shown of(String yaml, String... sets) throws Exception {
        Scenario scenario = ScenarioLoader.load(
                        new Source("case.yaml", yaml),
                        new Overrides(List.of(sets), null, List.of()))
                .scenario();
        Report report = Runs.shown(Runs.report(
                scenario,
                Simulation::run,
                Progress.NONE,
                judged -> judged,
                new Runs.Maker("", "")));
        return new Shown(report, PageView.of(report, film -> ""));
    }

    /** In one line, so that a phrase is found wherever the terminal broke it. */
    String terminal() {
        return printed(terminal -> new ShortTranscript(terminal, report).print());
    }

    /** The same with {@code --details}. */
    String details() {
        return printed(terminal -> new LongTranscript(terminal, report).print());
    }

    private static String printed(Consumer<Terminal> print) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        print.accept(new Terminal(out, out, false));
        return text.toString().replaceAll("\\s+", " ");
    }

    VariantView variant(String name) {
        return page.variants().stream()
                .filter(one -> one.row().name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The texts of a picture, each followed by a semicolon. */
    static String words(Drawing drawing) {
        return drawing.texts().stream()
                .map(text -> (text.words() + " " + text.rest().words()).strip() + "; ")
                .collect(Collectors.joining());
    }
}
