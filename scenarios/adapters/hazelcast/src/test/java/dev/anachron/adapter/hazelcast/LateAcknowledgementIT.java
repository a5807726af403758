package dev.anachron.adapter.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.hazelcast.cp.internal.raft.QueryPolicy;
import com.hazelcast.spi.impl.InternalCompletableFuture;
import dev.anachron.adapter.hazelcast.Group.Member;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A query joins a round of acknowledgements that began before it. */
@SuppressWarnings("FutureReturnValueIgnored") // the test looks at the members instead
class LateAcknowledgementIT {
    private final Group group = new Group(3);
    private final Member n1 = group.member(1);
    private final Member n2 = group.member(2);
    private final Member n3 = group.member(3);

    @Test
    void aLinearizableQueryMissesAnAcknowledgedWrite() {
        n1.raft.query("read", QueryPolicy.LINEARIZABLE);
        group.deliver(n1, n2); // the acknowledgement of n2 stays under way
        group.lose(n1, n3);

        group.passHalfAMinute();
        group.elect(n3, n2);
        InternalCompletableFuture<?> write = n3.write("x");
        group.exchange(n2, n3);
        assertEquals(List.of("x"), write.getNow(null));

        InternalCompletableFuture<?> read = n1.raft.query("read", QueryPolicy.LINEARIZABLE);
        group.deliver(n2, n1);
        assertEquals(List.of(), read.getNow(null));
    }
}
