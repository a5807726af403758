package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.answer.Answer;
import dev.anachron.answer.Room;
import dev.anachron.answer.RunTable;
import dev.anachron.answer.VariantHeadline;
import dev.anachron.cli.Ran;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.page.AnySlide;
import dev.anachron.picture.view.Slide;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.messages.Cure;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which variant is a cure, and what it is charged with. */
class CureCasesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cure-shared-stale-reads | 1 lost write, and 1 stale read                  | 0 lost writes from all replicas, but 1 stale read
            cure-shared-cost        | 13 lost writes, and 32 reads went back in time  | 0 lost writes
            cure-pair-same-outage   | 1 stale read, and an outage of at least 1 s (cy) | 0 stale reads, but an outage of at least 1 s (cy)
            cure-called-vacuous     | 1 lost write, and 1 stale read                  | 0 lost writes
            read-repair             | 125 reads went back in time, and an outage of 1 s (writes of c1) | no read went back in time, but an outage of 1 s (writes of c1)
            quorum-overlap          | the store was not linearizable, and 8 reads went back in time | 0 stale reads
            dethroned-leader        | 415 stale reads                                 | 0 stale reads, but an outage of 4 s (reads of c1)
            """)
    void bothHalvesGiveTheSameMeasures(String name, String left, String right) throws Exception {
        assertThat(headings(report(name, ""))).contains(List.of(left, right));
    }

    @Test
    void aSharedStaleReadIsOnBothHalvesWithoutAQuestion() throws Exception {
        assertThat(headings(of(text("cure-shared-stale-reads").replace("about: lost-writes", ""))))
                .contains(List.of(
                        "1 lost write, and 1 stale read",
                        "0 lost writes from all replicas, but 1 stale read"));
    }

    @Test
    void aSharedLossIsOnBothHalves() throws Exception {
        Report report = of("""
                duration: 3s
                about: stale-reads
                cluster: { protocol: quorum, nodes: 3, settings: { write-quorum: 1, read-quorum: 1, order: clock } }
                network: { links: { n1->n3: 200ms } }
                clients: [{ name: ann }, { name: ben }]
                faults: [{ at: 0s, clock: { on: n1, jump: 1s } }]
                script:
                  - { at: 100ms, client: ann, asks: n1, write: { x: 1 } }
                  - { at: 150ms, client: ben, asks: n3, read: x }
                  - { at: 700ms, client: ben, asks: n2, write: { x: 2 } }
                variants:
                  cure: { cluster.settings.read-quorum: 3 }
                """);
        assertThat(cards(report))
                .containsExactly(
                        "1 stale read, and 1 lost write", "0 stale reads, but 1 lost write");
    }

    @Test
    void everyCardNamesASharedOutage() throws Exception {
        assertThat(cards(report("read-repair", "")))
                .allMatch(card -> card.contains("an outage of 1 s"));
    }

    @Test
    void theTableSaysThatTheFailureHadTheOutageOfItsCure() throws Exception {
        Report report = of(
                text("cure-pair-same-outage")
                        .replace("reads: local", "reads: read-index")
                        .replace(
                                "confirmed: { cluster.settings.reads: read-index }",
                                "local: { cluster.settings.reads: local, expect: { linearizable: violated } }\nabout: lost-writes"));
        assertThat(Answer.of(report).text()).contains("the longest outage took over 1 s (cy)");
        assertThat(RunTable.of(report, Room.PAGE).common().lines().stream().flatMap(List::stream))
                .anyMatch(cell -> cell.text().contains("outage > 1 s (cy)"));
    }

    @ParameterizedTest
    @CsvSource({"cure-fault-as-cure", "cure-siblings-cured-by-loss", "concurrent-writers"})
    void aFurtherFaultOrALossOfSiblingsIsNoCure(String name) throws Exception {
        assertThat(headings(report(name, ""))).isEmpty();
    }

    @Test
    void aVariantThatBreaksAPromiseOfItsOwnIsNoCure() throws Exception {
        Report report = report("broken-promises", "");
        assertThat(Cure.of(report).stream())
                .noneMatch(pair ->
                        VariantHeadline.ofCard(pair.cure().judged(), report).wrong());
    }

    @Test
    void aSecondFaultIsNoCure() throws Exception {
        String slow = "{ at: 1s, for: 100ms, pause: n2 }";
        assertThat(headings(of(text("cure-fault-as-cure")
                        .replace("faults: [", "faults: [" + slow + ", ")
                        .replace("faults: none", "faults: [" + slow + "]"))))
                .isEmpty();
    }

    @Test
    void removingTheFaultIsACure() throws Exception {
        assertThat(headings(of(text("cure-called-vacuous")
                        .replace("cluster.settings.order: read-first", "faults: none"))))
                .contains(List.of("1 lost write, and 1 stale read", "0 lost writes"));
    }

    @Test
    void aCureThatWithstandsItsFaultIsNotVacuous() throws Exception {
        Report report = report("cure-called-vacuous", "expect: { durability: holds }");
        Judged cure = report.variants().get(1);
        assertThat(cure.run().vacuous()).isTrue();
        assertThat(new Vacuity(cure).reasons()).isEmpty();
        assertThat(cure.expectations()).noneMatch(new Vacuity(cure)::idle);
        assertThat(VariantHeadline.ofCard(cure, report).good()).isTrue();
    }

    @Test
    void aSweepSeesThatACureWithstoodItsFault(@TempDir Path out) {
        Ran all = command("sweep", out, "--seeds", "1..2");
        assertThat(all.unwrapped()).doesNotContain("little was tested", "undecided");
        assertThat(all.code()).isZero();
        assertThat(command("sweep", out, "--seeds", "1..2", "--set", "faults.1.clock.jump=1ms")
                        .unwrapped())
                .contains("cure: undecided: no run was a real test");
    }

    @Test
    void withoutTheFailureOnlyTheLackOfAnEffectIsKnown(@TempDir Path out) throws Exception {
        Ran ran = command("run", out.resolve("run"), "--no-report", "--variant", "cure");
        assertThat(ran.unwrapped().replace("cure-called-vacuous", ""))
                .contains("the faults changed nothing in this variant")
                .doesNotContain("vacuous", "little was tested", "real test");
        assertThat(Files.readString(out.resolve("run/result.json")))
                .containsPattern("\"vacuous\" ?: true");
    }

    private static Ran command(String name, Path out, String... options) {
        String file = Shown.FOLDER.resolve("cure-called-vacuous.yaml").toString();
        return Ran.of(
                Stream.concat(Stream.of(name, file, "--out", out.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    @Test
    void aWithstoodFaultIsDrawn() throws Exception {
        Report report = Shown.ofFile("cure-called-vacuous").report();
        Slide half =
                AnySlide.of(report, "", List.of(Cure.of(report).orElseThrow().cure()));
        assertThat(Shown.words(half.drawing())).contains("clock of n1 set ahead");
    }

    @Test
    void aFaultThatHarmedNoVariantIsStillVacuous() throws Exception {
        Report report = of(text("cure-called-vacuous").replace("jump: 1s", "jump: 1ms"));
        assertThat(new Vacuity(report.variants().get(1)).reasons()).isNotEmpty();
    }

    private static Optional<List<String>> headings(Report report) {
        return Cure.of(report).map(pair -> {
            Judged bad = pair.failure().judged();
            Judged good = pair.cure().judged();
            return List.of(
                    VariantHeadline.ofCard(bad, report).text(),
                    VariantHeadline.ofCard(good, report).text());
        });
    }

    private static List<String> cards(Report report) {
        return report.variants().stream()
                .map(one -> VariantHeadline.ofCard(one, report).text())
                .toList();
    }

    private static String text(String name) throws Exception {
        return Files.readString(Shown.FOLDER.resolve(name + ".yaml"));
    }

    private static Report report(String name, String more) throws Exception {
        return name.startsWith("cure-") ? of(text(name) + more) : of(new Library().find(name));
    }

    private static Report of(String yaml) throws Exception {
        return of(new Source("case.yaml", yaml));
    }

    private static Report of(Source source) throws Exception {
        Scenario scenario = ScenarioLoader.load(source, Overrides.NONE).scenario();
        return Runs.compose(
                scenario,
                Judgement.check(Runs.simulate(scenario, Simulation::run, Progress.NONE)),
                new Runs.Maker("", ""));
    }
}
