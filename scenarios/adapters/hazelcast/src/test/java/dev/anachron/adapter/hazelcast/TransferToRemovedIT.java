package dev.anachron.adapter.hazelcast;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.hazelcast.cp.exception.CannotReplicateException;
import com.hazelcast.cp.internal.raft.MembershipChangeMode;
import dev.anachron.adapter.hazelcast.Group.Member;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** The target of a leadership transfer is removed, and the transfer never ends. */
@SuppressWarnings("FutureReturnValueIgnored") // the test looks at the members instead
class TransferToRemovedIT {
    private final Group group = new Group(3);
    private final Member n1 = group.member(1);
    private final Member n2 = group.member(2);
    private final Member n3 = group.member(3);

    @Test
    void theLeaderRefusesAllWrites() {
        n1.raft.transferLeadership(n3.endpoint); // n3 has crashed
        n1.raft.replicateMembershipChange(n3.endpoint, MembershipChangeMode.REMOVE);
        group.exchange(n1, n2);
        assertThrows(NullPointerException.class, () -> n1.fire("LeadershipTransferTask"));

        for (int round = 0; round < 10; round++) {
            n1.fire("LeadershipTransferTask");
            CompletionException refusal =
                    assertThrows(CompletionException.class, () -> n1.write("x").getNow(null));
            assertInstanceOf(CannotReplicateException.class, refusal.getCause());
        }
    }
}
