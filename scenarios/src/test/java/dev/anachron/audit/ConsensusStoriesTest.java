package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.SubjectNames;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.engine.Simulation;
import dev.anachron.explain.Claim;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.ShortAnswer;
import dev.anachron.explain.text.Narrator;
import dev.anachron.library.Library;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.view.story.StoryDiagram;
import dev.anachron.report.Judged;
import dev.anachron.report.Limits;
import dev.anachron.report.story.Stories;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stories of logs, votes and ballots name the decision that went wrong, and a diagram shows it. */
@Tag("long")
class ConsensusStoriesTest {
    private static final Path CASES = Path.of("src/test/resources/dev/anachron/audit/consensus");
    private static final long BUDGET = 2_000;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            paxos-own-value                | agreement                 | n1's Promise told n3 that n1 had accepted a's write x=1 & n3 proposed b's write x=2
            pbft-no-certs                  | agreement                 | n1's ViewChange did not tell n2 that n1 had accepted c2's write x=1 & n2 proposed c2's read x for instance 1
            zab-no-trunc                   | state-machine-safety      | n3 kept its old entry 1@1 & x=1 of epoch 2, and c3's write x=1 of epoch 1
            single-member                  | durability                | n1 acknowledged app's write x=101 before saving it
            rollback                       | durability                | its disk no longer had it & set back
            shorter-log                    | leader-completeness       | n2 voted for n3, whose log was behind & n3 became leader
            longest-log                    | durability                | although the voter n3 had a newer one
            misplaced-entry                | state-machine-safety      | n2's AppendEntries had it at index
            paxos-execute-past-gaps        | state-machine-safety      | although index 1 was next
            raft-accept-stale-term         | acknowledged-entries-stay | that message was of an earlier term
            raft-acknowledge-before-saving | acknowledged-entries-stay | lost it in its crash & n2 crashed.
            raft-commit-old-term           | committed-in-own-term     | without committing an entry of its own term 4
            raft-count-repeated-votes      | elected-by-quorum         | n3 counted n2's VoteReply a second time
            raft-discard-newer-entries     | leader-append-only        | when it took a snapshot
            zab-no-discovery               | election-safety           | n3 took the epoch after its own last one
            raft-truncate-always           | behind-for                | although n1 had that entry, too & had still not applied
            altered-command | state-machine-safety | c1's write x=1101 and the command write x=1104 (not what c1 had asked for)
            fewer-members | leader-completeness | when n1 and n2 had it (2 of 3 members)
            late-vote | election-safety | an earlier request (n2 had asked at 0.310 s)
            refused-duplicate | agreement | n3 counted n1's Refused as consent
            obey-at-once                   | agreement                 | n4 obeyed the commander against the majority & n1 was disloyal
            """)
    void aCase(String name, String promise, String said) throws Exception {
        Scenario scenario = load(new Source(name, Files.readString(CASES.resolve(name + ".yaml"))));
        check(scenario, scenario.variants().get(0).name(), promise, said);
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            figure-eight       | commit-old-term           | leader-completeness | without committing an entry of its own term 4
            forgotten-vote     | forget-vote               | election-safety     | in that term before its restart
            two-configurations | change-before-own-commit  | leader-completeness | n2 took n2, n3 and n4 for the members
            retried-command    | snapshot-without-sessions | linearizable        | but it executed that request again
            when-chosen        | forget-promise            | agreement           | below ballot 13 at 0.320 s, before its restart
            when-chosen        | count-refusals            | agreement           | although it was a refusal
            when-chosen        | reuse-ballot              | durability          | which it had already used before its restart
            five-acceptors     | mix-ballots               | agreement           | a late answer to an earlier request
            half-a-cluster     | half-is-a-majority        | election-safety     | exactly half of the votes
            forgotten-members  | snapshot-without-members  | leader-completeness | its snapshot kept no changes of members
            joint-consensus    | in-one-step               | leader-completeness | several members in one step
            view-change-rules  | no-commit-phase           | agreement           | as soon as the request was prepared
            old-reign          | acknowledge-stale-round   | linearizable        | a message of an earlier term
            long-lease         | lease-from-answer         | linearizable        | from the arrival of the answers
            handed-over        | transfer-keeps-lease      | linearizable        | still used its lease
            """)
    void aScenarioOfTheCatalogue(String name, String variant, String promise, String said)
            throws Exception {
        check(load(new Library().find(name)), variant, promise, said);
    }

    private static Scenario load(Source source) throws InvalidScenarioException {
        return ScenarioLoader.load(source, Overrides.NONE).scenario();
    }

    /** The cause and then the sentences must have these words in this order. */
    private static void check(Scenario scenario, String name, String promise, String said) {
        Scenario.Variant variant = scenario.variants().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
        Judged judged = Judgement.within(
                BUDGET, new Simulated(variant, Simulation.run(variant.setup(), scenario.seed())));
        List<Claim> story = new Stories(judged)
                .claims(Limits.brokenIn(judged).stream()
                        .filter(one -> one.subject().key().equals(promise))
                        .findFirst()
                        .orElseGet(() -> new Judged.Finding(
                                SubjectNames.parse(promise), "", judged.verdict(promise))));
        Narrator narrator = new Narrator(judged.dossier());

        assertThat(narrator.paragraph(Stream.concat(
                                        ShortAnswer.outcome(story).stream(),
                                        ShortAnswer.reasons(story).stream())
                                .toList())
                        + narrator.sentences(story).stream().map(Evidence::text).toList())
                .containsSubsequence(said.split(" & "));
        assertThat(story)
                .filteredOn(ConsensusClaim.class::isInstance)
                .allMatch(new Auditor(judged.dossier())::isTrue);
        if (story.stream()
                .anyMatch(one -> one instanceof ConsensusClaim.Elected elected
                        ? !elected.voters().isEmpty()
                        : one instanceof ConsensusClaim.Decision)) {
            StoryDiagram diagram = StoryDiagram.of(judged, story).orElseThrow();
            for (Drawing drawing : List.of(diagram.wide(), diagram.narrow())) {
                assertThat(drawing.omitted()).isEmpty();
                assertThat(drawing.texts())
                        .map(text -> text.words())
                        .noneMatch(words -> words.endsWith("…"));
            }
        }
    }
}
