package dev.anachron.adapter.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.hazelcast.spi.impl.InternalCompletableFuture;
import dev.anachron.adapter.hazelcast.Group.Member;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A leader counts an acknowledgement that was meant for its earlier term. */
@SuppressWarnings("FutureReturnValueIgnored") // the test looks at the members instead
class EarlierTermIT {
    private final Group group = new Group(5);
    private final Member n1 = group.member(1);
    private final Member n2 = group.member(2);
    private final Member n3 = group.member(3);
    private final Member n4 = group.member(4);
    private final Member n5 = group.member(5);

    @Test
    void anAcknowledgedWriteIsLost() {
        // Only n2 gets the entries 2 to 4 of term 1. Its acknowledgement stays under way.
        List.of("a", "b", "c").forEach(n1::write);
        n1.resend();
        group.deliver(n1, n2);
        List.of(n3, n4, n5).forEach(other -> group.lose(n1, other));

        // n3 leads term 2, and replaces those entries in n1 and n4.
        group.passHalfAMinute();
        group.elect(n3, n4, n5);
        group.exchange(n1, n3, n4);
        List.of(n2, n5).forEach(other -> group.lose(n3, other));

        // n1 leads term 3. Its entry 4 reaches only n4, but the old acknowledgement makes a
        // majority.
        group.passHalfAMinute();
        n3.fire("HeartbeatTask");
        group.elect(n1, n3, n4);
        InternalCompletableFuture<?> write = n1.write("x");
        group.exchange(n1, n4);
        assertFalse(write.isDone());
        group.deliver(n2, n1);
        assertEquals(List.of("x"), write.getNow(null));

        group.loseAll();
        group.passHalfAMinute();
        group.elect(n3, n2, n5);
        InternalCompletableFuture<?> next = n3.write("y");
        group.exchange(n2, n3, n5);
        assertEquals(List.of("y"), next.getNow(null));
    }
}
