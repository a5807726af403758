package dev.anachron.engine.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import java.util.ArrayDeque;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * A client repeats a request only if its node has read it, and that goes by the oldest waiting
 * message.
 */
class InboxTest {
    @Test
    @SuppressWarnings("NullAway") // the order depends on neither receiver nor content
    void theOldestMessageIsKnownWhileAWokenProcessReads() {
        Inbox inbox = new Inbox(0);
        SortedSet<Long> arrivals = new TreeSet<>();
        for (long nanos = 0; nanos < 50_000; nanos++) {
            NodeId from = new NodeId("c" + nanos % 3).connection(2 + (int) (nanos % 10_000));
            Delivery message = Delivery.of(new ArrayDeque<>(), nanos, from, null, null);
            message.arrivedNanos = nanos;
            inbox.add(message);
            arrivals.add(nanos);
        }

        inbox.pauseEnded(false, new Interleaving(RandomStream.root(1), new NodeId("n1")));

        while (!arrivals.isEmpty()) {
            assertThat(inbox.oldestArrivalNanos()).isEqualTo(arrivals.first());
            arrivals.remove(((Delivery) inbox.take()).arrivedNanos);
        }
        assertThat(inbox.size()).isZero();
    }
}
