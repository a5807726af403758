package dev.anachron.adapter.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.cp.internal.raft.MembershipChangeMode;
import com.hazelcast.cp.internal.raft.QueryPolicy;
import com.hazelcast.spi.impl.InternalCompletableFuture;
import dev.anachron.adapter.hazelcast.Group.Member;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A leader that is being removed counts itself in a group to which it does not belong. */
@SuppressWarnings("FutureReturnValueIgnored") // the test looks at the members instead
class RemovedLeaderIT {
    private final Group group = new Group(4);
    private final Member n1 = group.member(1);
    private final Member n2 = group.member(2);
    private final Member n3 = group.member(3);
    private final Member n4 = group.member(4);

    @Test
    void anAcknowledgedWriteIsLost() {
        // n2 misses the removal of n1, and n1 misses the acknowledgements.
        n1.raft.replicateMembershipChange(n1.endpoint, MembershipChangeMode.REMOVE);
        group.deliver(n1, n3);
        group.deliver(n1, n4);
        group.loseAll();
        group.passHalfAMinute();
        n1.fire("HeartbeatTask");

        // n3 and n4 are a majority of the new members.
        group.elect(n3, n4);
        InternalCompletableFuture<?> write = n3.write("x");
        group.exchange(n3, n4);
        assertEquals(List.of("x"), write.getNow(null));
        group.loseAll();

        // n1 wins the same term with the vote of n2 and its own.
        group.elect(n1, n2);
        assertTrue(n1.leads() && n3.leads());
        assertEquals(n3.raft.state().term(), n1.raft.state().term());

        // It is cut off from n2 and gives up. Then it wins the next term, and overwrites x.
        group.loseAll();
        group.passHalfAMinute();
        n1.fire("HeartbeatTask");
        group.elect(n1, n2);
        group.exchange(n1, n2);
        group.exchange(n1, n2, n3, n4);
        group.passHalfAMinute();
        group.elect(n2, n3, n4);
        InternalCompletableFuture<?> next = n2.write("y");
        group.exchange(n2, n3, n4);
        assertEquals(List.of("y"), next.getNow(null));
    }

    @Test
    void aLinearizableQueryMissesAnAcknowledgedWrite() {
        n1.raft.replicateMembershipChange(n1.endpoint, MembershipChangeMode.REMOVE);
        group.deliver(n1, n3);
        group.deliver(n1, n4);

        group.passHalfAMinute();
        group.elect(n3, n4);
        InternalCompletableFuture<?> write = n3.write("x");
        group.exchange(n3, n4);
        assertEquals(List.of("x"), write.getNow(null));

        // n1 takes itself and n2 for a majority of n2, n3 and n4.
        group.exchange(n1, n2);
        n1.fire("HeartbeatTask");
        InternalCompletableFuture<?> read = n1.raft.query("read", QueryPolicy.LINEARIZABLE);
        group.exchange(n1, n2);
        assertEquals(List.of(), read.getNow(null));
    }
}
