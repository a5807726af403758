package dev.anachron.adapter.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.anachron.adapter.hazelcast.Group.Member;
import org.junit.jupiter.api.Test;

/** One member has the higher term, and the other the newer log. */
@SuppressWarnings("FutureReturnValueIgnored") // the test looks at the members instead
class PreVoteDeadlockIT {
    private final Group group = new Group(3);
    private final Member n1 = group.member(1);
    private final Member n2 = group.member(2);
    private final Member n3 = group.member(3);

    @Test
    void twoHealthyMembersOfThreeElectNoLeader() {
        // The leader n1 is cut off with one more entry, and gives up.
        n1.write("x");
        group.loseAll();
        group.passHalfAMinute();
        n1.fire("HeartbeatTask");

        // n3 stands twice, which raises the term of n2. Then n3 crashes.
        n3.startPreVote();
        group.deliver(n3, n2);
        group.deliver(n2, n3);
        n3.fire("LeaderElectionTimeoutTask");
        group.deliver(n3, n2);
        group.loseAll();

        for (int round = 0; round < 10; round++) {
            group.passHalfAMinute();
            n1.startPreVote();
            n2.startPreVote();
            group.exchange(n1, n2);
            assertFalse(n1.leads() || n2.leads());
        }
        assertEquals(1, n1.raft.state().term());
        assertEquals(3, n2.raft.state().term());
    }
}
