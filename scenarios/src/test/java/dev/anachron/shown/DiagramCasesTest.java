package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.page.AnySlide;
import dev.anachron.page.MessageSlides;
import dev.anachron.page.PageView;
import dev.anachron.page.Slides;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.Text;
import dev.anachron.picture.view.PictureKind;
import dev.anachron.picture.view.Slide;
import dev.anachron.report.content.Report;
import dev.anachron.report.messages.Cure;
import dev.anachron.report.messages.DiagramChoice;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
import dev.anachron.store.TraceStores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the space-time diagrams of some scenarios must say. */
@Tag("long")
class DiagramCasesTest {
    private static final String TWO_CURES = """
            variants:
              asking: { cluster.settings.reads: read-index, expect: { stale-reads: "= 0" } }
              leasing: { cluster.settings.reads: lease, expect: { stale-reads: "= 0" } }
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            disk-cost      | disk write: 20ms & disk 20 ms; disk 20 ms; disk 20 ms
            frozen-replica | x=41501; ···; paused; x=41201 & N=3, R=2, W=2 & n1 waited for 2 of the replicas
            one-write      | write picture="new": ok & Replicate (5 ms); Replicate (30 ms)
            redirect       | reads at level session & read booking, at least v2 → 7 & behind; retry
            short-pause    | Raft · 3 nodes & election-timeout: 1500ms–2s & paused; leader, x=3901 & unread for 677 ms
            log-repair     | log 3 3 4; log 3 3 5 6 & refused & S1: its log lacked & S2: its log had an entry of another term
            """)
    void theDiagramSays(String name, String phrases) throws Exception {
        Report report = Shown.ofFile("diagram-" + name).report();
        assertThat(Shown.words(messages(report).drawing())).contains(phrases.split(" & ", -1));
        DiagramsAreTrueTest.check(name, report);
    }

    @Test
    void theFirstPictureNamesARedirect() throws Exception {
        assertThat(Shown.words(
                        Shown.ofFile("diagram-redirect").page().shown().glance().drawing()))
                .contains("ines first asked n2", "behind, but n1 answered");
    }

    @ParameterizedTest
    @CsvSource({"disk-cost", "frozen-replica", "short-pause"})
    void theFirstPictureOfOneRequestIsADiagram(String name) throws Exception {
        assertThat(Shown.ofFile("diagram-" + name).page().shown().glance().kind())
                .isEqualTo(PictureKind.MESSAGES);
    }

    @Test
    void theFirstPictureIsNoDiagramIfTheLeaderChanged() throws Exception {
        // With the usual timeout, the same pause costs n1 its lead.
        Shown shown = Shown.ofFile(
                "diagram-short-pause", "cluster.settings.election-timeout=150ms..300ms");
        assertThat(shown.report().main().dossier().timeline().leaderships()).hasSizeGreaterThan(1);
        assertThat(shown.page().shown().glance().kind()).isNotEqualTo(PictureKind.MESSAGES);
        assertThat(shown.page().shown().glance().drawing().texts()).isNotEmpty();
    }

    @Test
    void aRequestThatFollowsAnotherAtOnceHasItsLabel() throws Exception {
        DiagramsAreTrueTest.check("optimistic-save", ofCatalogue("optimistic-save"));
    }

    @Test
    void aRunWithoutRequestsShowsAnElection() throws Exception {
        Report report =
                Shown.of("duration: 1s\ncluster: { protocol: raft, nodes: 3 }").report();
        assertThat(Shown.words(messages(report).drawing()))
                .contains("candidate", "leader", "RequestVote term 1", "vote: yes, term 1");
    }

    @Test
    void logicalClocksKeepTheirTimes() throws Exception {
        assertThat(Shown.words(messages(ofCatalogue("logical-clocks")).drawing()))
                .contains("Letter at 3", "; 1; 1; 1; 2; 2; 3; 3; 4; ");
    }

    @Test
    void aFailureStandsBesideItsCure() throws Exception {
        String yaml = new Library().find("dethroned-leader").text();
        Slide slide = sideBySide(
                        Shown.of(yaml.replaceFirst(" +headings: .*\n", "")).page())
                .orElseThrow();
        assertThat(Shown.words(slide.drawing()))
                .containsSubsequence(
                        "reads: local; ",
                        "stale reads",
                        "reads: lease; ",
                        "0 stale reads, but an outage of 3.9 s (reads of c1)")
                .containsSubsequence("read x → 2, stale", "read x: no answer")
                .containsSubsequence("write x=3: ok", "partition", "write x=3: ok");
    }

    @Test
    void aSecondFailureDoesNotLookLikeACure() throws Exception {
        Slide slide = sideBySide(
                        Shown.of(new Library().find("shopping-cart").text()).page())
                .orElseThrow();
        assertThat(slide.drawing().texts())
                .filteredOn(text -> text.lettering().style() instanceof Style.Paint paint
                        && paint.role() == Role.VIOLATION)
                .map(Text::words)
                .contains(
                        "The later cart wins: the jam is lost.",
                        "insert cart=\"jam\": ok, but lost",
                        "Both carts are united: the tea is back.",
                        "remove cart=\"tea\": ok, but undone");
    }

    @ParameterizedTest
    @CsvSource({"'', asking", "'answer: [\"Yes, but not with {leasing}.\"]', leasing"})
    void theCureIsTheAuthorsOrElseTheFirst(String answer, String cure) throws Exception {
        Shown shown = staleRead(TWO_CURES + answer);
        assertThat(sideBySide(shown.page()).orElseThrow().source())
                .endsWith("‘local’ and ‘" + cure + "’");
    }

    @ParameterizedTest
    @CsvSource({"''", "'variants: { slower: { network.latency: 12ms } }'"})
    void withoutACureNothingStandsSideBySide(String variants) throws Exception {
        Shown shown = staleRead(variants);
        assertThat(shown.report().summary().variant(shown.report().main()).violated())
                .isTrue();
        assertThat(sideBySide(shown.page())).isEmpty();
    }

    @Test
    void halvesThatAreAlikeDoNotStandSideBySide() throws Exception {
        // The messages are the same, but one read begins just before the write is acknowledged.
        Shown shown = Shown.of("""
                about: linearizable
                duration: 1s
                cluster: { protocol: quorum, nodes: 2, settings: { read-quorum: 1, write-quorum: 1 } }
                network: { latency: 10ms, links: { n1->n2: 300ms, n2->n1: 300ms } }
                clients: [{ name: ann, sees: n1 }, { name: bob, sees: n2 }]
                script:
                  - { at: 100ms, client: ann, write: { x: 1 } }
                  - { at: 121ms, client: bob, read: x }
                  - { at: 800ms, client: bob, read: x }
                expect: { linearizable: violated }
                variants:
                  earlier: { script.2.at: 119ms, expect: { linearizable: holds } }
                """);
        assertThat(Cure.of(shown.report())).isPresent();
        assertThat(sideBySide(shown.page())).isEmpty();
    }

    @Test
    void aTraceInAFileGivesTheSameDiagrams() throws Exception {
        Report inMemory = staleRead(TWO_CURES).report();
        try (TraceStores stores = new TraceStores(folder, 0)) {
            Report stored = report(inMemory.scenario(), Runs.Simulator.keeping(stores));
            assertThat(stored.main().run().trace().events().getClass().getSimpleName())
                    .isEqualTo("TraceFile");
            assertThat(messages(stored)).isEqualTo(messages(inMemory));
            assertThat(sideBySide(PageView.of(stored, film -> "")))
                    .isPresent()
                    .isEqualTo(sideBySide(PageView.of(inMemory, film -> "")));
        }
    }

    @Test
    void aStoredResultGivesTheSameSlides() throws Exception {
        Path file = Files.writeString(folder.resolve("cures.yaml"), staleReadText() + TWO_CURES);
        Path out = folder.resolve("out");
        String charts = "all";
        assertThat(Ran.of("run", file.toString(), "--out", out.toString(), "--charts", charts)
                        .code())
                .isZero();
        for (String name : List.of("charts/side-by-side.png", "asking/charts/messages.png")) {
            byte[] first = Files.readAllBytes(out.resolve(name));
            Files.delete(out.resolve(name));
            assertThat(Ran.of("report", out.toString(), "--charts", charts).code())
                    .isZero();
            assertThat(out.resolve(name)).hasBinaryContent(first);
        }
    }

    private static Shown staleRead(String more) throws Exception {
        return Shown.of(staleReadText() + more);
    }

    private static String staleReadText() throws Exception {
        return Files.readString(Shown.FOLDER.resolve("diagram-cures.yaml"));
    }

    private static Report ofCatalogue(String name) throws Exception {
        return report(
                ScenarioLoader.load(new Library().find(name), Overrides.NONE).scenario(),
                Simulation::run);
    }

    private static Report report(Scenario scenario, Runs.Simulator simulator) {
        return Runs.shown(Runs.report(
                scenario, simulator, Progress.NONE, judged -> judged, new Runs.Maker("", "")));
    }

    private static Slide messages(Report report) {
        MessageDiagram diagram = MessageDiagram.within(
                MessageDiagram.ARROWS,
                report.main(),
                DiagramChoice.of(report.main(), report.summary()),
                DiagramChoice.essential(report.main(), report.summary()));
        return AnySlide.of(report, "", List.of(diagram));
    }

    private static Optional<Slide> sideBySide(PageView page) {
        return page.slides().of("").stream()
                .filter(one -> one.name().equals(MessageSlides.SIDE_BY_SIDE))
                .map(Slides.Named::slide)
                .findFirst();
    }
}
