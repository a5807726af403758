package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.library.Library;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A slide names the quorums whose arrows it hides, the winner of an election, and the price of a
 * cure.
 */
@Tag("long")
class DecidingFactsTest {
    /** n4 and n5 are the nearest to n1. */
    private static final String FIVE = """
            duration: 3s
            cluster: { protocol: %s, nodes: 5, settings: { %s } }
            network: { latency: 5ms, links: { n1->n2: 9ms, n1->n3: 9ms } }
            clients: [{ name: ann }]
            script:
              - { at: 1s, client: ann, asks: n1, write: { x: 1 } }
              - { at: 2s, client: ann, asks: %s, write: { x: 2 } }
              - { at: 2500ms, client: ann, asks: n1, read: x }
            slides: [{ arrows: [%s], messages: { %s } }]
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            quorum | replicas: 5, read-quorum: 3, write-quorum: 3 | n1 | ann 2s   | Put: copy           | confirmed by n4 and n5
            quorum | replicas: 5, read-quorum: 3, write-quorum: 3 | n1 | ann 2.5s | Get: ask            | read from n1, n4 and n5
            raft   | preferred-starts: true                       | n1 | ann 2s   | AppendEntries: copy | confirmed by n4 and n5
            raft   | preferred-starts: true                       | n1 | ann 2.5s | Heartbeat: ask      | confirmed by n4 and n5
            raft   | preferred-starts: true, forward: relay       | n2 | ann 2s   | Forward: pass on    | confirmed by n4 and n5
            raft   | preferred-starts: true, learners: 2          | n1 | ann 2s   | AppendEntries: copy | confirmed by n[23]
            paxos  | ''                                           | n1 | ann 2s   | Accept: copy        | confirmed by n. and n.
            zab    | ''                                           | n2 | ann 2s   | Propose: copy       | confirmed by n. and n.
            """)
    void anAnswerNamesTheRepliesThatAreHidden(
            String protocol, String settings, String asks, String name, String shown, String names)
            throws Exception {
        Shown run = Shown.of(FIVE.formatted(protocol, settings, asks, name, shown));
        assertThat(words(run)).containsPattern("[;,] " + names + "[; ]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            raft   | preferred-starts: true       | AppendReply: ok
            quorum | replicas: 5, write-quorum: 1 | Put: copy
            """)
    void noNamesIfTheRepliesAreDrawnOrWereNotAwaited(String protocol, String settings, String shown)
            throws Exception {
        Shown run = Shown.of(FIVE.formatted(protocol, settings, "n1", "ann 2s", shown));
        assertThat(words(run)).contains("x=2: ok").doesNotContain("confirmed by");
    }

    @Test
    void aProposerThatHearsOfADecisionNamesTheAcceptors() throws Exception {
        assertThat(words(Shown.of("""
                duration: 3s
                cluster: { protocol: paxos, nodes: 5, settings: { proposers: all } }
                network: { latency: 2ms..30ms }
                clients: [{ name: ann }, { name: ben }]
                script:
                  - { at: 1s, client: ann, write: { x: 1 }, asks: n1 }
                  - { at: 1s, client: ben, write: { x: 2 }, asks: n5 }
                slides: [{ arrows: [ann 1s, ben 1s] }]
                """)))
                .contains("confirmed by n3 and n5")
                .doesNotContainPattern("confirmed by n\\d(;|$)");
    }

    @Test
    void oneViewChangeMakesNoPrimary() throws Exception {
        Shown run = Shown.of(new Library().find("censoring-primary").text());
        assertThat(words(run)).contains("view change, also from n");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void anElectionLastsUntilItIsWon(boolean preVote) throws Exception {
        assertThat(words(Shown.of("""
                duration: 300ms
                cluster: { protocol: raft, nodes: 5, settings: { election-timeout: 10s..20s, pre-vote: %s } }
                network: { latency: 20ms }
                faults: [{ at: 100ms, timeout: n1 }]
                slides: [{ arrows: [election 100ms], messages: { RequestVote: "" } }]
                """.formatted(preVote))))
                .contains("RequestVote term 1", "; leader");
    }

    @Test
    void bothHalvesHaveTheLatencyInWhichTheyDiffer() throws Exception {
        String words = words(Shown.of("""
                duration: 1s
                cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
                network: { latency: 5ms }
                clients: [{ name: ann, sees: n1 }]
                script:
                  - { at: 100ms, client: ann, read: x }
                  - { at: 200ms, client: ann, write: { x: 1 } }
                  - { at: 300ms, client: ann, read: x }
                variants: { cure: { cluster.settings.read-quorum: 3 } }
                slides: [{ arrows: [ann 100ms, ann 200ms, ann 300ms], variants: [base, cure] }]
                """));
        assertThat(words).contains("→ 1 (10 ms)", "→ 1 (20 ms)").doesNotContain("ok (");
    }

    private static String words(Shown run) {
        return Shown.words(run.page().slides().aimed().getFirst().slide().drawing());
    }
}
