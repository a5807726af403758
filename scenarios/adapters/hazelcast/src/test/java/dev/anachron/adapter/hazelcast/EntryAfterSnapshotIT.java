package dev.anachron.adapter.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.hazelcast.config.cp.RaftAlgorithmConfig;
import com.hazelcast.spi.impl.InternalCompletableFuture;
import dev.anachron.adapter.hazelcast.Group.Member;
import org.junit.jupiter.api.Test;

/**
 * A follower does not find the entry before the leader's, because it is the last one of its
 * snapshot.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the test looks at the members instead
class EntryAfterSnapshotIT {
    private final Group group =
            new Group(3, new RaftAlgorithmConfig().setCommitIndexAdvanceCountToSnapshot(5));
    private final Member n1 = group.member(1);
    private final Member n2 = group.member(2);
    private final Member n3 = group.member(3);

    @Test
    void twoHealthyMembersOfThreeCommitNothing() {
        // n3 misses the entries up to the first snapshot, and installs it.
        for (int entry = 2; entry <= 5; entry++) {
            n1.write("entry " + entry);
            group.exchange(n1, n2);
        }
        group.loseAll();
        n1.resend();
        group.deliver(n1, n3);
        group.deliver(n3, n1);
        assertEquals(5, n3.raft.state().log().snapshotIndex());

        // n2 crashes. n3 gets the next entry, and one acknowledgement is lost.
        InternalCompletableFuture<?> write = n1.write("x");
        n1.resend();
        group.deliver(n1, n3);
        group.loseAll();

        for (int round = 0; round < 10; round++) {
            n1.resend();
            group.exchange(n1, n3);
        }
        assertEquals(6, n3.raft.state().log().lastLogOrSnapshotIndex());
        assertFalse(write.isDone());
    }
}
