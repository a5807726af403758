package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Brief;
import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.engine.SecondLook;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.page.HighlightSelector;
import dev.anachron.picture.view.chart.Decisive;
import dev.anachron.player.HeldSpans;
import dev.anachron.player.StatesAtMoment;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Reports;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A teacher says with {@code slides:} what a picture shows. */
@Tag("long")
class AimedSlidesTest {
    private static final String SCENARIO = """
            duration: 3s
            cluster: { protocol: raft, nodes: 3, settings: { election-timeout: 5s..6s } }
            network: { latency: 10ms }
            clients: [{ name: ann, sees: n1 }, { name: end, sees: n1 }]
            script:
              - { at: 1s, client: ann, write: { x: 7 } }
              - { at: 2s, client: ann, write: { x: 8 } }
              - { at: 2500ms, client: end, read: x }
            faults: [{ at: 50ms, timeout: n1 }]
            """;

    private static final String VARIANTS = "variants: { slow: { network.latency: 20ms } }\n";

    @TempDir
    Path folder;

    private String file(String more) throws IOException {
        return Files.writeString(folder.resolve("s.yaml"), SCENARIO + more).toString();
    }

    private Ran run(String scenario, String... options) {
        List<String> usual =
                List.of("run", scenario, "--charts", "slides", "--svg", "--out", out());
        return Ran.of(Stream.concat(usual.stream(), Stream.of(options)).toArray(String[]::new));
    }

    private String out() {
        return folder.resolve("out").toString();
    }

    private Path chart(String name) {
        return Path.of(out(), "charts", name);
    }

    @Brief(rows = 4)
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            { arrows: [anne 1s] }                      | s.yaml:10:21: | unknown client 'anne'
            { arrows: [n1 1s] }                        | s.yaml:10:21: | unknown client 'n1'
            { arrows: [zzzzzz 1s] }                    | s.yaml:10:21: | for an election, write
            { arrows: [ann] }                          | s.yaml:10:21: | for example ann 1s
            { arrows: [] }                             | s.yaml:10:12: | the list is empty
            { arrow: [ann 1s] }                        | s.yaml:10:12: | 'arrows'
            { state: 1s, variants: [bas] }             | s.yaml:10:34: | unknown variant 'bas'
            { state: [1s, 2s, 3s, 4s] }                | s.yaml:10:12: | expected at most 3
            { state: 1s, arrows: ann 1s }              | s.yaml:10:10: | one kind of picture
            { arrows: ann 1s, messages: { Vot: a } }   | s.yaml:10:40: | unknown type of message 'Vot'
            """)
    void aMistakeHasItsPlace(String slide, String place, String text) throws IOException {
        Ran ran = Ran.of("validate", file("slides: [" + slide + "]"));
        assertThat(ran.out() + ran.err()).contains(place, text);
    }

    @Test
    void aNameFindsTheRequestUnderWayOrTheNext() throws IOException {
        Ran ran = run(file("slides: [{ arrows: [ann 1.01s, ann 1.5s] }, { arrows: election 0s }]"));
        assertThat(ran.out())
                .contains(
                        "ann 1.01s: ann write x=7",
                        "ann 1.5s: ann write x=8",
                        "election 0ms: the election at 0.0");
        assertThat(chart("slide-2.png")).exists();
        assertThat(Files.readString(Path.of(out(), "report.html"))).contains("id=\"slides\"");
    }

    @Test
    void theTextForMermaidSaysWhatIsLeftOut() throws IOException {
        run(file("slides: [{ arrows: ann 1s }]"), "--set", "cluster.nodes=31");
        assertThat(chart("slide-1.mmd")).content().containsPattern("Left out: \\d+ nodes");
    }

    @Test
    void aNameThatFindsNothingLeavesTheRest() throws IOException {
        Ran ran = run(file("slides: [{ arrows: ann 2.9s }, { state: [1s, 9s] }]"));
        assertThat(ran.err())
                .contains(
                        "slide-1 was not drawn", "last request is 'ann 2s'", "9s is after the end");
        assertThat(chart("slide-1.png")).doesNotExist();
        assertThat(chart("slide-2.png")).exists();
    }

    @Test
    void aStateIsThatOfItsMomentInEachVariant() throws IOException {
        run(file(VARIANTS + "slides: [{ state: 1.5s, variants: [base, slow] }]"));
        assertThat(Files.readString(chart("slide-1.svg")))
                .contains("x=7", "base: n1", "slow: n3")
                .doesNotContain("x=8");
    }

    @Test
    void aNodeWithoutAValueHasItsRowAndARequestHasThePicturesWords() throws IOException {
        String yaml = """
                duration: 3s
                cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
                clients: [{ name: ann, sees: n1 }, { name: bob, sees: n3 }]
                script: [{ at: 1s, client: ann, write: { x: 1 } }, { at: 2s, client: bob, read: x }]
                faults: [{ at: 500ms, for: 1s, crash: n3 }]
                variants: { cure: { cluster.settings.read-quorum: 3 } }
                slides:
                  - { state: 1.2s }
                  - { arrows: bob 2s, variants: [base, cure] }
                  - { arrows: ann 1s, messages: { Repair: copy } }
                """;
        Ran ran = run(Files.writeString(folder.resolve("q.yaml"), yaml).toString());
        assertThat(Files.readString(chart("slide-1.svg"))).contains(">n3<", ">no data<", ">down<");
        assertThat(ran.out()).contains("bob read x → nothing, stale, at 2.000 s");
        assertThat(Files.readString(chart("slide-2.mmd")))
                .contains("Note over p0: read x → nothing, stale", "R=3")
                .doesNotContain("nil");
        assertThat(ran.err()).contains("slide-3: 'messages' names 'Repair'");
    }

    @Test
    void aRowSaysWhoLeadsAndThatItsLogIsCut() throws IOException {
        Ran ran = run(
                file(
                        "slides: [{ state: [1s, 2s, 2.9s] }, { arrows: election 2s }, { arrows: ann 1s, messages: { AppendEntries: a } }]"),
                "--set",
                "script=[{ at: 1s, client: ann, write: { x: 1 } }, { at: 1.5s, client: ann, write: { x: 2 } }, { at: 2s, client: ann, write: { x: 3 } }, { at: 2.2s, client: ann, write: { x: 4 } }, { at: 2.4s, client: ann, write: { x: 5 } }]");
        assertThat(Files.readString(chart("slide-1.svg"))).contains(">leader<", "← 4@");
        assertThat(ran.err())
                .contains("The last election is 'election 50ms'")
                .doesNotContain("'messages' names");
    }

    @Test
    void theOutageOfAStepThatGaveUpIsALowerBound() throws IOException {
        String yaml = """
                duration: 8s
                cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async } }
                clients: [{ name: ann }, { name: bob, sees: [n2, n3] }]
                script: [{ at: 2s, client: ann, write: { x: 2 } }, { at: 6s, client: bob, read: x }]
                faults: [{ at: 1900ms, partition: [[n1, ann], [n2, n3, bob]] }, { at: 2200ms, crash: n1 }]
                variants: { semi: { cluster.settings.replication: semi-sync } }
                """;
        run(Files.writeString(folder.resolve("pb.yaml"), yaml).toString());
        assertThat(Files.readString(Path.of(out(), "report.html")))
                .contains("outage took over 1")
                .doesNotContain("outage took 1");
    }

    /** The page of a long run has the states of only some stretches. */
    @Test
    void aStateIsRightOutsideThePlayersWindows() throws Exception {
        String yaml = """
                duration: 200s
                cluster: { protocol: raft, nodes: 3 }
                clients: [{ name: c, workload: register, rate: 400/s }]
                slides: [{ state: 150s }]
                """;
        Scenario scenario = ScenarioLoader.load(new Source("long.yaml", yaml), Overrides.NONE)
                .scenario();
        Judged judged = Judgement.check(Runs.simulate(
                        scenario, (setup, seed) -> Simulation.of(setup, seed).run(), Progress.NONE))
                .get(0);
        long at = SimTime.seconds(150);
        assertThat(HighlightSelector.shown(judged, 1).contain(at)).isFalse();
        Report report = Runs.shown(Reports.of(scenario, 1, "", "", List.of(judged)));
        Run whole = SecondLook.watched(judged.run(), judged.variant().setup(), nanos -> true);
        assertThat(StatesAtMoment.of(report.main().run(), List.of(at)))
                .isEqualTo(StatesAtMoment.of(whole, List.of(at)));
    }

    @Test
    void aLaneIsRightOutsideThePlayersWindows() throws Exception {
        String yaml = """
                duration: 200s
                cluster: { protocol: raft, nodes: 3 }
                clients: [{ name: c, workload: { register: { keys: 1 } }, rate: 400/s }]
                slides: [{ arrows: c 150s }]
                """;
        Scenario scenario = ScenarioLoader.load(new Source("long.yaml", yaml), Overrides.NONE)
                .scenario();
        Judged judged = Judgement.check(Runs.simulate(
                        scenario, (setup, seed) -> Simulation.of(setup, seed).run(), Progress.NONE))
                .get(0);
        Run run = Runs.shown(Reports.of(scenario, 1, "", "", List.of(judged)))
                .main()
                .run();
        Run whole = SecondLook.watched(judged.run(), judged.variant().setup(), nanos -> true);
        List<Long> unwatched = List.of(SimTime.seconds(120));
        assertThat(Decisive.states(judged.with(run), unwatched).get(0).objects())
                .isNotEmpty()
                .isEqualTo(StatesAtMoment.of(whole, unwatched).get(0).objects());
        for (int second : List.of(120, 150)) {
            Interval time =
                    new Interval(SimTime.seconds(second) - SimTime.MILLI, SimTime.seconds(second));
            assertThat(run.states().covers(time)).isEqualTo(second == 150);
            assertThat(values(judged, run, time)).hasSize(3).isEqualTo(values(judged, whole, time));
        }
    }

    private static List<String> values(Judged judged, Run run, Interval time) {
        return HeldSpans.of(judged.dossier(), run, List.of("x"), time).stream()
                .map(one ->
                        one.values().headMap(time.toNanos(), true).lastEntry().getValue())
                .toList();
    }

    @Test
    void aSlideOfTheCatalogueIsOnlyCountedAndGoesQuietly() {
        String charts = "slides,side-by-side";
        Ran shipped = Ran.of("run", "late-repair", "--charts", charts, "--out", out());
        assertThat(shipped.out())
                .contains("(3 pictures in charts/)")
                .doesNotContain("slide-1", "Bob 1.2s");
        Ran changed = Ran.of(
                "run", "late-repair", "--set", "duration=2s", "--charts", charts, "--out", out());
        assertThat(changed.out() + changed.err()).contains("Report: ").doesNotContain("slide-1");
        Ran own = Ran.of(
                "run",
                "late-repair",
                "--set",
                "slides=[{ arrows: Bob 2s }]",
                "--charts",
                charts,
                "--out",
                out());
        assertThat(own.err()).contains("'Bob 2s' finds nothing");
    }

    @Test
    void aLongTransactionSaysWhatItReadAndWrote() throws IOException {
        Ran.of("run", "lost-update", "--charts", "slides", "--svg", "--out", out());
        assertThat(Files.readString(chart("slide-1.svg")))
                .contains("transaction: read tickets=1, wrote tickets=0", "bob aborted")
                .doesNotContain("only if");
    }

    @Test
    void theKeyChangesNoResult() throws IOException {
        run(file(""));
        String plain = Files.readString(Path.of(out(), "result.json"));
        run(file("slides: [{ state: 1s }]"));
        assertThat(Path.of(out(), "result.json")).hasContent(plain);
    }

    @Test
    void theStoredScenarioKeepsSlidesAndWithholdsTitlesAfterAChange() throws IOException {
        String file = file("slides: [{ title: All agree, arrows: ann 1s }]");
        String stored = Path.of(out(), "scenario.yaml").toString();
        run(file);
        run(stored);
        assertThat(Files.readString(chart("slide-1.svg"))).contains("All agree");
        assertThat(run(file, "--seed", "2").err()).contains("written for another set-up or seed");
        run(stored);
        assertThat(Files.readString(chart("slide-1.svg"))).doesNotContain("All agree");
        assertThat(Files.readString(chart("slide-1.mmd"))).doesNotContain("All agree");
    }

    @Test
    void thePageFoldsItsSlidesAndSaysIfTheyWereMeantForAnotherRun() throws IOException {
        String file = file("slides: [{ title: All agree, arrows: ann 1s }]");
        Path page = Path.of(out(), "report.html");
        run(file);
        assertThat(mainOf(Files.readString(page)))
                .containsSubsequence(
                        "id=\"variant-1\"", "<details class=\"fold\"><summary><h2>Slides")
                .doesNotContain("may miss their point");
        run(file, "--seed", "2");
        String html = Files.readString(page);
        assertThat(mainOf(html))
                .containsSubsequence(
                        "id=\"slides\"", "Messages for ann 1s", "may miss their point");
        assertThat(chart("slide-1.png")).exists();
        Ran.of("report", out());
        assertThat(page).hasContent(html);
    }

    /** AssertJ takes minutes to find a subsequence in a page with its simulator. */
    private static String mainOf(String html) {
        return html.substring(html.indexOf("<main>"), html.indexOf("</main>"));
    }

    @Test
    void aChangeMayRemoveAClient() throws IOException {
        Ran ran = run(
                file("slides: [{ arrows: end 1s }]"),
                "--set",
                "script=none",
                "--set",
                "clients=[]");
        assertThat(ran.err()).contains("That client sent no request.");
    }

    @Test
    void laterCommandsRenewAndRemoveTheFiles() throws IOException {
        run(file("slides: [{ arrows: ann 1s }, { state: 2s }]"));
        String mermaid = Files.readString(chart("slide-1.mmd"));
        Files.delete(chart("slide-1.mmd"));
        Ran.of("report", out(), "--charts", "slides");
        assertThat(chart("slide-1.mmd")).hasContent(mermaid);
        assertThat(Ran.of("replay", out()).out()).contains("All events were the same");
        run(file(""));
        assertThat(chart("slide-1.mmd")).doesNotExist();
        assertThat(chart("slide-1.png")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"outage-only, Two variants", "lost-update, Failure and cure"})
    void aStackedPairIsNamedAndDrawnAgain(String name, String label) throws IOException {
        Ran ran = Ran.of(
                "run",
                "src/test/resources/dev/anachron/shown/stacked-" + name + ".yaml",
                "--charts",
                "side-by-side",
                "--svg",
                "--details",
                "--out",
                out());
        assertThat(ran.out()).contains(label + ": " + chart("side-by-side.png"));
        String first = Files.readString(chart("side-by-side.svg"));
        Files.delete(chart("side-by-side.svg"));
        Ran.of("report", out(), "--charts", "side-by-side", "--svg");
        assertThat(chart("side-by-side.svg")).hasContent(first);
    }

    @Test
    void aSlideOfAVariantThatDoesNotRunIsLeftOut() throws IOException {
        Ran ran = run(file(VARIANTS + "slides: [{ state: 1s }]"), "--variant", "slow");
        assertThat(ran.err()).contains("this slide is left out");
        assertThat(chart("slide-1.png")).doesNotExist();
    }

    @Test
    void namesAndLabelsStayTextInMermaid() throws IOException {
        run(
                file(
                        "slides: [{ title: \"a; <b> %%\", arrows: [end 0s], messages: { AppendEntries: \"wrap: #1\" } }]"));
        assertThat(Files.readString(chart("slide-1.mmd")))
                .contains("title a#59; #60;b#62; #37;#37;\n", " as end\n", "wrap#58; #35;1");
    }

    @Test
    void mermaidSaysThatACopyCameAfterTheRead() throws IOException {
        Ran ran = run("profile-reload", "--set", "slides=[{ arrows: [user 1s, user 1.2s] }]");
        assertThat(ran.err()).doesNotContain("has no effect");
        assertThat(Files.readString(chart("slide-1.mmd"))).contains("(received later, at 1.9");
    }

    @Test
    void tooManyArrowsGiveANotice() throws IOException {
        Ran ran = run(file("slides: [{ arrows: [election 0s, ann 1s, ann 2s, end 2s] }]"));
        assertThat(ran.err()).contains("too many arrows", "Name fewer requests");
        assertThat(chart("slide-1.png")).exists();
    }

    @Test
    void theLineOfDetailsCanBeCopied() throws IOException {
        String line = run(file(VARIANTS), "--details")
                .out()
                .lines()
                .filter(one -> one.startsWith("slides: "))
                .findFirst()
                .orElseThrow();
        assertThat(run(file(VARIANTS + line)).out()).contains("ann write x=7", "ann write x=8");
    }
}
