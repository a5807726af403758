package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Value;
import dev.anachron.cli.Ran;
import dev.anachron.engine.Simulation;
import dev.anachron.explain.Claim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.text.Narrator;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.story.Stories;
import dev.anachron.report.text.DescriptionParts;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How sentences and pictures tell of siblings, and of values that survive a delete. */
@Tag("long")
class SiblingWordsTest {
    private static final Path CASES = Path.of("src/test/resources/dev/anachron/audit/siblings");
    private static final Pattern SUM =
            Pattern.compile(".{0,60}(\\d|\"|&quot;|&#34;) \\+ (\\d|\\\\?\"|&).{0,20}");
    private static final Pattern SCRIPT =
            Pattern.compile("(?s)<script.*?</script>|<style.*?</style>");
    private static final int SEEDS = 12;

    @TempDir
    private Path out;

    /**
     * The spelling for people must not reach the hash, not even through a lie that depends on a
     * message's text.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            fast-clock    ; 2 | 1               ; 2 + 1 ; 31fa3880e9a89d1ab8f4f46e7747d2c1001b65921953b6d5e2df4a7e2fb56b7b
            own-counts    ; 2 | 1               ; 2 + 1 ; 36d356aa4f22908ef074099cf77c00b8ecb1e573871acbb424f0be0bf35d9295
            deleted-twice ; 2 | 3               ; 2 + 3 ; 84b773256c5566d740af436481828e310ea36574937f014752d94e9da8eea976
            counters      ; 1 | 2               ; 1 + 2 ; 4752a7c7d9780f6b604e0905ec7a0a0ec6755950ea5f83e70f081c4017d204e2
            texts         ; "Monday" | "Friday" ; \\" + \\" ; 996e85ca581d1d7f779e6fc9ae8d24dc232acb613703eb3eec1e495be332c5a7
            lying-node    ; 1 | ; 1 + ; 0fa06bdc54c86eb7496b7ddd95498a5f7a145cfbc5b6e2f347e73cf501a85a67
            """)
    void onlyStoredFilesSpellSiblingsAsASum(String name, String shown, String stored, String hash)
            throws IOException {
        Ran ran = run(name, "--details", "--charts", "all", "--svg", "--lesson");
        assertThat(ran.unwrapped()).contains(shown, hash);
        assertThat(sums(ran.unwrapped())).isEmpty();
        for (Path file : files(".html", ".svg", ".mmd", ".json")) {
            String text = SCRIPT.matcher(Files.readString(file)).replaceAll("");
            assertThat(sums(text)).as(file.toString()).isEmpty();
        }
        List<Path> traces = files("trace.jsonl");
        assertThat(Files.readString(traces.get(traces.size() - 1))).contains(stored);
        List<Path> histories = files("history.edn");
        assertThat(sums(Ran.of("check", histories.get(histories.size() - 1).toString())
                        .unwrapped()))
                .isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            delete-beside-a-sibling     ; ann's delete x had not seen ben's write x=2, so 2 stayed as a sibling.
            delete-with-vector-clock    ; ann's delete x had not seen ben's write x=2, so 2 stayed as a sibling.
            delete-in-riak              ; ann's delete x had not seen ben's write x=2, so 2 stayed as a sibling.
            delete-and-write-apart      ; ann's delete x had not seen ben's write x=2, so 2 stayed as a sibling.
            sibling-has-later-time      ; ann's delete x had not seen ben's write x=2, so 2 stayed as a sibling.
            sibling-has-greater-count   ; ann's delete x had not seen ben's write x=4, so 4 stayed as a sibling.
            deleted-twice               ; ann's delete x had not seen cid's write x=3, so 3 stayed as a sibling.
            removal-beside-a-sibling    ; ann's remove x=1 had not seen ben's insert x=2, so a version with 1 stayed
            sibling-after-removal       ; ann's remove x=1 and ben's insert x=2 had not seen each other, so a version
            unseen-insertion            ; ann's remove x=1 had not seen ben's insert x=1, so that insertion stayed.
            unseen-insertion-of-primary ; ann's remove x=1 had not seen ben's insert x=1, so that insertion stayed.
            """)
    void storyAndAnswerSayWhyAValueSurvived(String name, String cause) {
        Ran ran = run(name, "--no-report");
        String story = ran.out().split("\\R\\R", -1)[1];
        assertThat(List.of(story, ran.answer()))
                .allSatisfy(part -> assertThat(part.replaceAll("\\s+", " "))
                        .contains(cause)
                        .doesNotContain("neither had", "no tombstone", "ranked above"));
    }

    @Test
    void theLabelOfAMessageKeepsSiblingsApart() {
        Value siblings = new Value.Siblings(List.of(Value.of(2), Value.of(1)));
        assertThat(DescriptionParts.text(
                        DescriptionParts.of(to -> to.word("Done").value(siblings))))
                .isEqualTo("Done 2 | 1");
    }

    @Test
    void theSlideDoesNotShowEmptyNodesThatHoldASibling() throws IOException {
        run("delete-beside-a-sibling", "--svg");
        assertThat(Files.readString(out.resolve("charts/why.svg")))
                .contains("stayed as a sibling")
                .doesNotContain("no value");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            # Without siblings, the greater timestamp wins.
            sibling-has-later-time  ; cluster.settings.versions=last-write-wins
            timestamps-apart        ; cluster.settings.versions=last-write-wins
            # The read asks only the replica that the delete has not reached.
            delete-and-write-apart  ; cluster.settings.read-quorum=1
            """)
    void anotherCauseIsNotCalledASibling(String name, String change) {
        assertThat(run(name, "--no-report", "--set", change).unwrapped())
                .contains("Violated: ")
                .doesNotContain("had not seen");
    }

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource(delimiter = ';', textBlock = """
            versions: dotted                                       ; register: { deletes: 60% }
            versions: vector-clock, order: own-count               ; register: { deletes: 60% }
            versions: dotted, read-quorum: 1, write-quorum: 1      ; register: { deletes: 60% }
            versions: dotted                                       ; cart: { removals: 50%, reads: 40% }
            """)
    void theStoriesOfRandomRunsAreTrue(String settings, String workload) throws Exception {
        Scenario scenario = ScenarioLoader.load(
                        new Source("random", """
                duration: 2s
                cluster: { protocol: quorum, nodes: 3, settings: { %1$s, anti-entropy: 50ms } }
                network: { latency: 1ms..20ms }
                clients:
                  - { name: c1, workload: { %2$s }, rate: 25/s }
                  - { name: c2, workload: { %2$s }, rate: 25/s }
                faults: [{ at: 1500ms, for: 300ms, partition: [[n1, c1], [others]] }]
                expect: { stale-reads: "= 0" }
                """.formatted(settings, workload)), Overrides.NONE)
                .scenario();
        Scenario.Variant variant = scenario.variants().get(0);
        int survived = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            Judged judged = Judgement.within(
                    10_000, new Simulated(variant, Simulation.run(variant.setup(), seed)));
            for (Finding finding : new Stories(judged).explained()) {
                for (Claim claim : new Stories(judged).claims(finding)) {
                    survived += claim instanceof ReplicationClaim.Survived ? 1 : 0;
                    assertThat(Auditor.of(claim, finding, judged.dossier()).isTrue(claim))
                            .as(
                                    "seed %d: %s",
                                    seed,
                                    new Narrator(judged.dossier())
                                            .sentence(claim)
                                            .text())
                            .isTrue();
                }
            }
        }
        assertThat(survived).isPositive();
    }

    private Ran run(String name, String... options) {
        return Ran.of(Stream.concat(
                        Stream.of(
                                "run",
                                CASES.resolve(name + ".yaml").toString(),
                                "--out",
                                out.toString()),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private List<Path> files(String... ends) throws IOException {
        try (Stream<Path> all = Files.walk(out)) {
            return all.filter(file -> Stream.of(ends).anyMatch(file.toString()::endsWith))
                    .sorted()
                    .toList();
        }
    }

    private static List<String> sums(String text) {
        return text.lines()
                .filter(line -> line.contains(" + "))
                .flatMap(line -> SUM.matcher(line).results())
                .map(found -> found.group())
                .toList();
    }
}
