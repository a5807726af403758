package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.engine.Simulation;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.ShortAnswer;
import dev.anachron.explain.text.Narrator;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.view.story.StoryDiagram;
import dev.anachron.report.Judged;
import dev.anachron.report.story.Stories;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.run.blame.StoryCauses;
import dev.anachron.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The stories of wrong reads, lost writes, duplicates and divergence are true, name the mechanism,
 * and can be drawn.
 */
@Tag("long")
class CopyCasesTest {

    private static final Path CASES = Path.of("src/test/resources/dev/anachron/audit/copies");

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        paused-primary-read | linearizable     | n2's Replicate had reached it at 2.500 s                       | since it had no fencing               |
        late-put            | belated-writes   | held back since 0.100 s & x=1 the timestamp 0.751 s            | held back since                    | timestamp 0.751 s
        gossip-retry-twice  | linearizable     | n1 executed a's addition of 5 to n. & answer from n1 to a & again, to n2  | again, as if it were a new request    | second time
        zookeeper-twice     | linearizable     | executed a's addition of 5 to n again                          | again, as if it were a new request    | second time
        retried-write       | linearizable     | n2 executed a's write x=1 again                                | sent write x=1 again                               | second time
        nothing-saved       | durability       | saved nothing to its disk and sent nothing                     | n1 had saved nothing to its disk       | crashed
        last-arrival        | convergence      | n1 got b's write x=2 after & n2 got a's write x=1 after        | and kept the one that came last   | x = 2
        drifting-primary    | durability       | the timestamp 1.551 s by its clock, which was 750 ms behind    | which was 750 ms behind                 | timestamp 2.001 s
        skewed-lww          | linearizable     | gave ann's write & 1.505 s is greater than 1.205 s             | its clock, which was 500 ms ahead      | timestamp 1.505 s
        skewed-client       | linearizable     | ann gave its write & 1.500 s is greater than 1.200 s           | its clock, which was 500 ms ahead      | timestamp 1.500 s
        gossip-clock        | durability       | a's write x=1 ranked above                                              | its clock, which was 700 ms behind     | timestamp 0.801 s
        own-count           | durability       | version number wins, and 2 is greater than 1                   | the greater version number            | version 2
        pbft-two-liars      | linearizable     | Byzantine n3 and n4 & f+1 = 2 equal replies & had not waited   | believed f+1 = 2 equal replies              | Byzantine
        order-reversed      | durability       | its disk did not have insert cart="milk"                       | before it was flushed                 |
        geo-ryw             | read-your-writes | from us to au were sent, and took 400 ms                                      | au had not applied any entry yet   |
        no-overlap          | linearizable     | before any other node had confirmed it                         | read quorum (n3) did not overlap | confirmed
        half-written        | linearizable     | n2 looked only at its own copy, which had write x=2            | n1 and n2 had write x=2 then            | answered
        nine-replicas       | linearizable     | had confirmed it                                               | did not overlap                       | confirmed
        never-repaired      | convergence      | still disagreed about x                                        | n3, which was down                      | confirmed
        lost-like           | durability       | replaced a's addition of 1 to n by b's addition of 2 to n                            | been made without it                  | n = 2
        hint-expires        | durability       | only as a hint & discarded its hint                            | kept it only as a hint                 | only a hint
        forgotten-delete    | durability       | n3 still had a's write x=1                                     | no tombstone                   | forgotten
        greatest-sum        | durability       | 3 and 5 gave 5                                                 | only the greater sum                  | addition of 3 to n
        first-value         | convergence      | still disagreed about x                                        | kept the value that it had first      | x = 1
        item-returns        | returned-items   | came back                                                      | forgets removals                      | answered
        two-claims          | linearizable     | n3 did not have a's put-if-absent                              | that did not have the other          |
        lagging-failover    | durability       | from n1 to n2 and n3 were lost                                 | asynchronous replication              |
        slow-lease          | linearizable     | the clock of n1 was 770 ms behind                              | from its lease, which               |
        unsent-delete       | linearizable     | only its remaining data                                        | no deletions                          |
        jammed-claim        | linearizable     | were held back & n2 did not have ann's                         | n2 decided from its own copy          |
        roaming-reads       | monotonic-reads  | The furthest that a read went back                             | only up to                             |
        promoted-alone      | durability       | promoted itself without asking                                 | asynchronous replication              |
        degraded            | durability       | n1 crashed                                                     | stopped waiting for its backups       |
        shared-count        | durability       | 3 and 3 gave 3                                                 | count under one name                  |
        slow-gossip         | read-your-writes | n1 did not have                                                | by gossip, every 900 ms               |
        late-replay         | read-your-writes | in its log                                                     | 200 ms after receiving it             |
        split-quorums       | linearizable     | to n3, n4 and n5 were lost                                     | did not overlap                             |
        check-then-write    | double-claims    | ann and bob both took seat                                              | checking and writing were two steps   |
        unflushed           | durability       | had not yet flushed                                            | when the power failed                 |
        time-to-live        | linearizable     | from its cache                                                 | for 1 s (its time to live)            |
        """)
    void aStory(String name, String subject, String steps, String cause, @Nullable String drawn)
            throws Exception {
        Judged judged = judged(name);
        Judged.Finding finding = new Stories(judged)
                .explained().stream()
                        .filter(one -> one.subject().key().equals(subject))
                        .findFirst()
                        .orElseThrow();
        List<Claim> story = new Stories(judged).claims(finding);
        Narrator narrator = new Narrator(judged.dossier());

        assertThat(story)
                .allMatch(claim -> Auditor.of(claim, finding, judged.dossier()).isTrue(claim))
                .filteredOn(claim -> !(claim instanceof Conclusion.Furthest))
                .isSortedAccordingTo(Comparator.comparingLong(Claim::atNanos));
        assertThat(narrator.sentences(story).stream()
                        .map(Evidence::text)
                        .collect(Collectors.joining("\n")))
                .contains(steps.split(" & "));
        assertThat(ShortAnswer.outcome(story)).isPresent();
        assertThat(narrator.paragraph(Stream.concat(
                                ShortAnswer.outcome(story).stream(),
                                ShortAnswer.reasons(story).stream())
                        .toList()))
                .contains(cause);
        if (drawn != null) {
            StoryDiagram diagram = StoryDiagram.of(judged, story).orElseThrow();
            for (Drawing drawing : List.of(diagram.wide(), diagram.narrow())) {
                assertThat(drawing.omitted()).isEmpty();
                assertThat(drawing.texts()).anyMatch(text -> text.words().contains(drawn));
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            first-answer          | took the first answer           | refused the GetReply
            unfenced-heartbeats   | n1 refused the Replicate of n2  | still on
            routine-digest        | which had been made without it  | still on
            ranked-before-meeting | x=702 ranked above              | won over
            ring-at-once          | now used only the new ones      | writes to
            """)
    void noStorySaysWhatDidNotHappen(String name, String said, String unsaid) throws Exception {
        Judged judged = judged(name);
        for (Judged.Finding finding : new Stories(judged).explained()) {
            assertThat(new Stories(judged).claims(finding))
                    .allMatch(claim ->
                            Auditor.of(claim, finding, judged.dossier()).isTrue(claim));
        }
        assertThat(new Stories(judged)
                        .explained().stream()
                                .map(new Stories(judged)::steps)
                                .toList()
                                .toString())
                .contains(said)
                .doesNotContain(unsaid);
    }

    private static Judged judged(String name) throws Exception {
        Source source = new Source(name, Files.readString(CASES.resolve(name + ".yaml")));
        Scenario scenario = ScenarioLoader.load(source, Overrides.NONE).scenario();
        Scenario.Variant variant = scenario.variants().get(0);
        return StoryCauses.of(Judgement.within(
                10_000, new Simulated(variant, Simulation.run(variant.setup(), scenario.seed()))));
    }
}
