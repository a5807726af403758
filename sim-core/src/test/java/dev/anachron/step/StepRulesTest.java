package dev.anachron.step;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.StepRule;
import dev.anachron.spi.StepRules;
import dev.anachron.trace.BrokenRule;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each rule with steps that break it, and similar ones that keep it. A step is a node's number and
 * what its handler did.
 */
class StepRulesTest {
    private static final List<NodeId> NODES =
            List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"));

    private final Map<StepRule, BrokenRule> broken = new LinkedHashMap<>();

    @ParameterizedTest(name = "{1}: {0}")
    @CsvSource(delimiter = '|', textBlock = """
            terms-never-fall          | 1 follower 2, send; 1 crash, follower 1
                                      | 1 follower 2; 1 crash, follower 1
                                      | 1 follower 2, send; 1 crash, follower 0, follower 2
                                      | 1 pre-candidate 3, send; 1 follower 2
            promises-never-fall       | 1 vote 2 5; 1 vote 3 4
            one-vote-per-term         | 1 vote 2 5; 1 crash, vote 3 5
            one-vote-per-term         | 1 candidate 5; 1 vote 3 5
                                      | 1 vote 2 5; 1 vote 2 5; 1 vote 3 6
            election-restriction      | 1 append 1 2; 2 append 1 1, append 2 1, candidate 3; 1 vote 2 3
                                      | 1 append 1 2, candidate 3; 2 append 1 1, append 2 1; 2 vote 1 3
            elected-by-quorum         | 2 vote 1 1; 1 leader 2
                                      | 2 vote 1 2; 1 leader 2
                                      | 1 leader 2
            committed-on-quorum       | 2 append 1 1; 1 leader 2, append 1 2; 1 commit 1
            committed-on-quorum       | 1 leader 1, append 1 1; 2 append 1 1; 1 commit 1; 1 crash, recover 0
                                      | 1 leader 1, append 1 1; 2 append 1 1; 2 crash; 1 commit 1
            committed-in-own-term     | 1 append 1 1; 2 append 1 1; 1 leader 2; 1 commit 1
                                      | 1 append 1 1; 2 append 1 1; 3 append 1 1; 1 leader 2; 1 commit 1
            acknowledged-entries-stay | 2 append 1 1, send; 2 crash, recover 0
            acknowledged-entries-stay | 1 leader 1; 2 append 1 1, send; 2 truncate 1
                                      | 1 leader 2; 2 append 1 1, send; 2 truncate 1
                                      | 1 leader 1; 2 append 1 1, send; 2 truncate 1, append 1 1
                                      | 1 leader 1, append 1 1, send; 1 crash, recover 0
                                      | 2 append 1 1, send; 2 snapshot 1 1, send; 2 crash, recover 1
            """)
    void ofRaft(@Nullable String rule, String steps) {
        assertThat(play(StepRules.RAFT, steps).contradiction()).isNull();
        assertThat(names()).isEqualTo(Stream.ofNullable(rule).toList());
    }

    @ParameterizedTest(name = "{1}: {0}")
    @CsvSource(delimiter = '|', textBlock = """
            promises-never-fall       | 1 accept 1 5 7; 1 accept 1 4 7
                                      | 1 vote 2 5; 1 crash, accept 1 4 7
                                      | 1 accept 1 5 7; 1 accept 2 4 7
            acknowledged-entries-stay | 1 accept 1 5 7, send; 1 crash, recover 0
            chosen-by-quorum          | 1 accept 1 4 7; 2 accept 1 5 7; 1 choose 1 5 7
            chosen-by-quorum          | 1 accept 1 4 7; 1 accept 1 4 7; 1 choose 1 4 7
                                      | 1 accept 1 4 7; 2 choose 1 4 7, accept 1 4 7
            safe-proposals            | 1 accept 0 4 7; 2 accept 0 4 8
            safe-proposals            | 1 accept 1 4 7; 3 accept 1 5 8; 2 accept 1 4 7
                                      | 1 accept 1 5 7; 2 accept 1 5 7; 3 accept 1 4 8
            one-state-per-position    | 1 apply 1 1 0; 2 apply 1 1 1
                                      | 1 apply 1 1 1; 2 apply 1 1 1
            """)
    void ofPaxos(@Nullable String rule, String steps) {
        play(StepRules.PAXOS, steps);
        assertThat(names()).isEqualTo(Stream.ofNullable(rule).toList());
    }

    @Test
    void aProtocolChoosesItsQuorumsAndRules() {
        String alone = "1 leader 1, append 1 1; 1 commit 1";
        play(StepRules.RAFT.withQuorums(3, 1), alone);
        play(StepRules.RAFT.without(StepRule.COMMITTED_ON_QUORUM), alone);
        assertThat(broken).isEmpty();

        play(StepRules.RAFT, alone);
        assertThat(broken.values())
                .extracting(BrokenRule::reason)
                .containsExactly(
                        "At 2.000 s n1 committed 1@1, which was then stored by only n1; a quorum is 2 of 3.");
    }

    @Test
    void contradictoryFactsBreakNoRule() {
        ConsensusGroup group = play(
                StepRules.RAFT,
                "1 leader 1, append 1 1; 2 crash, recover 1; 2 append 2 1; 1 commit 1");

        assertThat(broken).isEmpty();
        assertThat(Objects.requireNonNull(group.contradiction()).reason())
                .startsWith("n2 noted Recover(1)");
    }

    private List<String> names() {
        return broken.keySet().stream().map(StepRule::text).toList();
    }

    private ConsensusGroup play(StepRules rules, String steps) {
        ConsensusGroup group = new ConsensusGroup(NODES, rules, broken);
        long atNanos = 0;
        for (String step : steps.split("; ")) {
            atNanos += SimTime.SECOND;
            NodeSteps node =
                    Objects.requireNonNull(group.nodes.get(new NodeId("n" + step.charAt(0))));
            for (String effect : step.substring(2).split(", ")) {
                switch (effect) {
                    case "crash" -> node.crashed(atNanos);
                    case "send" -> NODES.forEach(node::sent);
                    default -> node.noted(new Noted(atNanos, node.id, fact(effect.split(" "))));
                }
            }
            node.ended(atNanos);
        }
        return group;
    }

    /** After the word come a position or candidate, an epoch and a value. */
    private static Fact fact(String[] words) {
        int[] n = Arrays.copyOf(
                Stream.of(words).skip(1).mapToInt(Integer::parseInt).toArray(), 3);
        Version at = new Version(n[1], n[0]);
        return switch (words[0]) {
            case "vote" -> new Fact.Voted(NODES.get(n[0] - 1), "term", n[1]);
            case "append" -> new Fact.Append(at, Value.NIL);
            case "truncate" -> new Fact.Truncate(n[0]);
            case "commit" -> new Fact.Commit(n[0]);
            case "recover" -> new Fact.Recover(n[0]);
            case "snapshot" -> new Fact.Snapshot(at, true);
            case "accept" -> new Fact.Accepted(at, Value.of(n[2]));
            case "choose" -> new Fact.Chosen(at, Value.of(n[2]), null);
            case "apply" -> new Fact.Apply(at, Value.NIL, new Command.Write("x", 1), n[2] == 1);
            default -> new Fact.Role(words[0], n[0]);
        };
    }
}
