package dev.anachron.protocol.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.protocol.paxos.Decree.ClientCommand;
import dev.anachron.protocol.paxos.Decree.NoOp;
import dev.anachron.protocol.paxos.PaxosMessage.Accept;
import dev.anachron.protocol.paxos.PaxosMessage.Accepted;
import dev.anachron.protocol.paxos.PaxosMessage.Ask;
import dev.anachron.protocol.paxos.PaxosMessage.Chosen;
import dev.anachron.protocol.paxos.PaxosMessage.Heartbeat;
import dev.anachron.protocol.paxos.PaxosMessage.Prepare;
import dev.anachron.protocol.paxos.PaxosMessage.Promise;
import dev.anachron.protocol.paxos.PaxosMessage.Refused;
import dev.anachron.protocol.paxos.PaxosTimer.Tick;
import dev.anachron.protocol.paxos.PaxosTimer.Timeout;
import dev.anachron.protocol.paxos.PaxosTimer.TryAgain;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Request;
import dev.anachron.spi.Requests;
import dev.anachron.testing.NodeBench;
import java.util.List;
import org.junit.jupiter.api.Test;

/** "Paxos Made Simple", sentence by sentence. The node is n1. */
class PaxosPaperTest {
    private static NodeBench node(int nodes, Object... settings) {
        return new NodeBench(new PaxosProtocol(), Synods.with(settings), nodes);
    }

    /** One that proposes for its own clients. */
    private static NodeBench proposer(int nodes, String... bugs) {
        return node(nodes, "proposers", "all", "bugs", List.of(bugs));
    }

    private static Request asks(long value) {
        return Requests.of(
                new NodeId("c1"),
                1,
                1,
                new Command.Write("x", value),
                ConsistencyLevel.STRONG,
                Version.NONE);
    }

    private static Proposal proposal(long instance, long ballot, long value) {
        return new Proposal(
                instance,
                ballot,
                new ClientCommand(new NodeId("c9"), value, new Command.Write("x", value)));
    }

    // Section 2.2: acceptors

    /**
     * "… a promise not to accept any more proposals numbered less than n and … the
     * highest-numbered".
     */
    @Test
    void anAcceptorPromisesAndTellsWhatItHasAccepted() {
        NodeBench n1 = node(3);
        assertThat(n1.hears("n2", new Prepare(12, 1)))
                .containsExactly("saved promised=12", "→n2 Promise ballot=12");
        n1.hears("n2", new Accept(proposal(1, 12, 7), 0));
        assertThat(n1.hears("n3", new Prepare(23, 1)))
                .containsExactly(
                        "saved promised=23", "→n3 Promise ballot=23 [1@12 c9#7 write x=7]");
        assertThat(n1.hears("n2", new Accept(proposal(1, 12, 8), 0)))
                .containsExactly("→n2 Refused ballot=12 promised=23");
        assertThat(n1.hears("n2", new Prepare(22, 1)))
                .containsExactly("→n2 Refused ballot=22 promised=23");
    }

    /** "An acceptor must remember this information even if it fails and then restarts." */
    @Test
    void itKeepsItsPromiseAfterARestart() {
        for (boolean forgets : List.of(false, true)) {
            NodeBench n1 = node(3, "bugs", forgets ? List.of("forget-promise") : List.of());
            n1.hears("n2", new Accept(proposal(1, 12, 7), 0));
            n1.hears("n3", new Prepare(23, 1));
            n1.restart();
            assertThat(n1.hears("n2", new Accept(proposal(1, 12, 7), 0)))
                    .contains(forgets ? "→n2 Accepted 1@12" : "→n2 Refused ballot=12 promised=23");
        }
    }

    /** Else it could accept 23, promise 12 and go back to it, which the paper's wording allows. */
    @Test
    void whatItAcceptsBindsItLikeAPromise() {
        NodeBench n1 = node(3);
        n1.hears("n3", new Accept(proposal(1, 23, 7), 0));
        assertThat(n1.hears("n2", new Prepare(12, 1)))
                .containsExactly("→n2 Refused ballot=12 promised=23");
    }

    // Section 2.2: proposers

    @Test
    void aProposerAsksFirstAndProposesThen() {
        NodeBench n1 = proposer(3);
        assertThat(n1.hears("c1", asks(5)))
                .containsExactly(
                        "saved promised=11",
                        "· proposer in 11",
                        "→n2 Prepare ballot=11 from=1",
                        "→n3 Prepare ballot=11 from=1");
        assertThat(n1.hears("n2", new Promise(11, List.of())))
                .containsExactly(
                        "saved 1@11 c1#1 write x=5",
                        "· proposer in 11",
                        "· accepted 1@11 c1#1 write x=5",
                        "→n2 Accept 1@11 c1#1 write x=5 chosen=0",
                        "→n3 Accept 1@11 c1#1 write x=5 chosen=0");
        assertThat(n1.hears("n3", new Accepted(new Version(11, 1))))
                .containsExactly(
                        "· chosen 1@11 c1#1 write x=5",
                        "· apply 1 c1#1 write x=5",
                        "· acceptor in 11",
                        "→c1 Done #1 5 from 1 at 1",
                        "→n2 Chosen [1@11 c1#1 write x=5]",
                        "→n3 Chosen [1@11 c1#1 write x=5]");
    }

    /** P2c: "v is the value of the highest-numbered proposal among the responses". */
    @Test
    void itProposesTheReportedValueOfTheHighestBallot() {
        Promise old = new Promise(11, List.of(proposal(1, 3, 7)));
        Promise newer = new Promise(11, List.of(proposal(1, 4, 8)));
        assertThat(proposedAfter(proposer(6), old, newer, old)).contains("write x=8");
        assertThat(proposedAfter(proposer(6, "propose-most-frequent"), old, newer, old))
                .contains("write x=7");
        assertThat(proposedAfter(proposer(6, "propose-own-value"), old, newer, old))
                .contains("write x=5");
    }

    private static String proposedAfter(NodeBench n1, Promise... promises) {
        n1.hears("c1", asks(5));
        for (int i = 0; i < promises.length - 1; i++) {
            n1.hears("n" + (i + 2), promises[i]);
        }
        return n1.hears("n6", promises[promises.length - 1]).get(0);
    }

    @Test
    void aRefusalIsNoPromise() {
        Refused refused = new Refused(11, 12);
        NodeBench n1 = proposer(3);
        n1.hears("c1", asks(5));
        assertThat(n1.hears("n2", refused)).containsExactly("· acceptor in 11");
        assertThat(n1.fires(TryAgain.ONLY))
                .as("the next ballot is above the one that it was told of")
                .contains("→n2 Prepare ballot=21 from=1");
        NodeBench credulous = proposer(3, "count-refusals");
        credulous.hears("c1", asks(5));
        assertThat(credulous.hears("n2", refused))
                .contains("→n2 Accept 1@11 c1#1 write x=5 chosen=0");
    }

    @Test
    void itJumpsPastTheBallotThatItWasRefusedFor() {
        NodeBench n1 = proposer(3);
        n1.hears("c1", asks(5));
        n1.hears("n2", new Refused(11, 512));
        assertThat(n1.fires(TryAgain.ONLY)).contains("→n2 Prepare ballot=521 from=1");
        NodeBench creeps = proposer(3, "creep");
        creeps.hears("c1", asks(5));
        creeps.hears("n2", new Refused(11, 512));
        assertThat(creeps.fires(TryAgain.ONLY)).contains("→n2 Prepare ballot=21 from=1");
    }

    /**
     * Whoever has turned to a higher ballot may learn all the same that the lower one was chosen.
     */
    @Test
    void whatAMajorityAcceptsIsChosenThoughItsProposerGaveUp() {
        NodeBench n1 = proposer(3);
        n1.hears("c1", asks(5));
        n1.hears("n2", new Promise(11, List.of()));
        n1.hears("n3", new Refused(11, 23));
        assertThat(n1.hears("n2", new Accepted(new Version(11, 1))))
                .contains("· chosen 1@11 c1#1 write x=5", "→c1 Done #1 5 from 1 at 1");
    }

    // Section 3: a leader

    private static NodeBench leader(int nodes, Promise... promises) {
        NodeBench n1 = node(nodes);
        n1.fires(Timeout.ONLY);
        for (int i = 0; i < promises.length; i++) {
            n1.hears("n" + (i + 2), promises[i]);
        }
        return n1;
    }

    @Test
    void aLeaderNeedsPhaseTwoOnly() {
        NodeBench n1 = leader(3, new Promise(11, List.of()));
        assertThat(n1.role()).isEqualTo("distinguished proposer");
        assertThat(n1.hears("c1", asks(5)))
                .containsExactly(
                        "saved 1@11 c1#1 write x=5",
                        "· accepted 1@11 c1#1 write x=5",
                        "→n2 Accept 1@11 c1#1 write x=5 chosen=0",
                        "→n3 Accept 1@11 c1#1 write x=5 chosen=0");
        assertThat(n1.hears("c1", asks(5).attempt(2))).as("a retry").isEmpty();
    }

    /** "… commands 135 and 140 … fill the gap by proposing … a special no-op command". */
    @Test
    void itFinishesWhatOthersHaveBegunAndFillsTheGap() {
        NodeBench n1 = node(3);
        n1.fires(Timeout.ONLY);
        assertThat(n1.hears("n2", new Promise(11, List.of(proposal(1, 3, 7), proposal(3, 3, 8)))))
                .contains(
                        "→n2 Accept 1@11 c9#7 write x=7 chosen=0",
                        "→n2 Accept 2@11 no-op chosen=0",
                        "→n2 Accept 3@11 c9#8 write x=8 chosen=0",
                        "→n2 Heartbeat ballot=11 chosen=0");
    }

    @Test
    void nothingIsExecutedPastAGap() {
        Chosen first = new Chosen(List.of(proposal(1, 12, 7)));
        Chosen second = new Chosen(List.of(proposal(2, 12, 8)));
        NodeBench n1 = node(3);
        assertThat(n1.hears("n2", second)).containsExactly("· chosen 2@12 c9#8 write x=8");
        assertThat(n1.hears("n2", first))
                .containsExactly(
                        "· chosen 1@12 c9#7 write x=7",
                        "· apply 1 c9#7 write x=7",
                        "· apply 2 c9#8 write x=8");
        assertThat(node(3, "bugs", List.of("execute-past-gaps")).hears("n2", second))
                .contains("· apply 2 c9#8 write x=8");
    }

    @Test
    void aFollowerLearnsWhatItHasAcceptedInThatBallotAndAsksForTheRest() {
        NodeBench n1 = node(3);
        n1.hears("n2", new Accept(proposal(1, 12, 7), 0));
        n1.hears("n2", new Accept(proposal(2, 12, 8), 0));
        assertThat(n1.hears("n2", new Heartbeat(12, 1)))
                .containsExactly("· chosen 1@12 c9#7 write x=7", "· apply 1 c9#7 write x=7");
        assertThat(n1.hears("n3", new Heartbeat(23, 2)))
                .as("in ballot 23 it may be another value")
                .containsExactly("→n3 Ask from=2");
    }

    @Test
    void aLeaderSendsAgainWhatIsOpenForAWholeHeartbeat() {
        NodeBench n1 = leader(3, new Promise(11, List.of()));
        n1.hears("c1", asks(5));
        assertThat(n1.fires(Tick.ONLY)).noneMatch(line -> line.contains("Accept"));
        assertThat(n1.fires(Tick.ONLY)).contains("→n3 Accept 1@11 c1#1 write x=5 chosen=0");
    }

    @Test
    void aLeaderStepsDownWhenItsOwnAcceptorPromisesAnother() {
        NodeBench n1 = leader(3, new Promise(11, List.of()));
        n1.hears("n3", new Prepare(23, 1));
        assertThat(n1.role()).isEqualTo("acceptor");
        assertThat(n1.hears("c1", asks(5))).containsExactly("→c1 Redirect #1 to unknown");
    }

    @Test
    void whoKnowsWhatIsChosenTellsWhoAsks() {
        NodeBench n1 = node(3);
        assertThat(n1.hears("n3", new Ask(1))).isEmpty();
        n1.hears("n2", new Chosen(List.of(new Proposal(1, 12, new NoOp()))));
        assertThat(n1.hears("n3", new Ask(1))).containsExactly("→n3 Chosen [1@12 no-op]");
    }
}
