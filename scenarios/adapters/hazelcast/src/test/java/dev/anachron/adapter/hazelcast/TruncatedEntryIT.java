package dev.anachron.adapter.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.hazelcast.cp.exception.LeaderDemotedException;
import com.hazelcast.spi.impl.InternalCompletableFuture;
import dev.anachron.adapter.hazelcast.Group.Member;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/**
 * A write fails with an exception after which Hazelcast repeats it, and is committed all the same.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the test looks at the members instead
class TruncatedEntryIT {
    private final Group group = new Group(5);
    private final Member n1 = group.member(1);
    private final Member n2 = group.member(2);
    private final Member n3 = group.member(3);
    private final Member n4 = group.member(4);
    private final Member n5 = group.member(5);

    @Test
    void aRepeatedWriteRunsTwice() {
        InternalCompletableFuture<?> write = n1.write("x");
        group.deliver(n1, n2);
        group.loseAll();

        // The first entry of n3 reaches only n1, and replaces x there.
        group.passHalfAMinute();
        group.elect(n3, n2, n4, n5); // n2 refuses, and learns the term
        group.exchange(n1, n3);
        CompletionException failure =
                assertThrows(CompletionException.class, () -> write.getNow(null));
        assertInstanceOf(LeaderDemotedException.class, failure.getCause());

        // n2 wins the next term, and commits x.
        group.loseAll();
        group.passHalfAMinute();
        group.elect(n2, n4, n5);
        InternalCompletableFuture<?> retry = n2.write("x");
        group.exchange(n2, n4, n5);
        assertEquals(List.of("x", "x"), retry.getNow(null));
    }
}
