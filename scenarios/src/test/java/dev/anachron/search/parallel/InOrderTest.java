package dev.anachron.search.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Results come in the order of their tasks, whatever becomes of the threads. */
@Timeout(600)
class InOrderTest {
    private final List<String> taken = new ArrayList<>();

    /** It has no patience, so only these tasks are given up, however slow the others are. */
    private static InOrder.Work<Long, String> work(
            List<Long> hanging, LongFunction<String> result) {
        return new InOrder.Work<>() {
            @Override
            public String result(Long task) {
                return result.apply(task);
            }

            @Override
            public String givenUp(Long task) {
                return task + " given up";
            }

            @Override
            public long patienceNanos() {
                return 0;
            }

            @Override
            public boolean progresses(Long task) {
                return !hanging.contains(task);
            }
        };
    }

    private boolean take(long task, String result) {
        taken.add(result);
        return true;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7})
    void inOrderWithAnyNumberOfThreads(int jobs) throws Exception {
        // The later a task, the sooner it is done.
        InOrder<Long, String> workers = new InOrder<>(jobs, Long::valueOf, work(List.of(), task -> {
            long spent = LongStream.range(0, 1_000 * (50 - task)).sum();
            return spent < 0 ? "never" : Long.toString(task);
        }));
        workers.run(3, 50, this::take);
        assertThat(taken)
                .isEqualTo(LongStream.range(3, 50).mapToObj(Long::toString).toList());
    }

    @Test
    void theSinkMayHaveEnough() throws Exception {
        InOrder<Long, String> workers =
                new InOrder<>(3, Long::valueOf, work(List.of(), Long::toString));
        workers.run(0, Long.MAX_VALUE, (task, result) -> {
            taken.add(result);
            return task < 4;
        });
        assertThat(taken).containsExactly("0", "1", "2", "3", "4");
    }

    /** Two tasks never come back; there is one thread, and it is replaced each time. */
    @Test
    void whatHangsIsGivenUpAndTheOthersGoOn() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        InOrder<Long, String> workers =
                new InOrder<>(1, Long::valueOf, work(List.of(1L, 2L), task -> {
                    if (task == 1 || task == 2) {
                        try {
                            never.await();
                        } catch (InterruptedException e) {
                            throw new IllegalStateException(e);
                        }
                    }
                    return Long.toString(task);
                }));
        workers.run(0, 5, this::take);
        never.countDown();
        assertThat(taken).containsExactly("0", "1 given up", "2 given up", "3", "4");
    }

    @Test
    void noThreadRunsFarAhead() throws Exception {
        AtomicLong furthest = new AtomicLong();
        CountDownLatch first = new CountDownLatch(1);
        InOrder<Long, String> workers = new InOrder<>(2, Long::valueOf, work(List.of(), task -> {
            furthest.accumulateAndGet(task, Math::max);
            if (task == 0) {
                try {
                    assertThat(first.await(300, TimeUnit.MILLISECONDS)).isFalse();
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
                assertThat(furthest.get()).isLessThan(20);
            }
            return Long.toString(task);
        }));
        workers.run(0, 1_000, this::take);
        assertThat(taken).hasSize(1_000);
    }

    @Test
    void aFaultOfOurOwnIsNotHidden() {
        InOrder<Long, String> workers = new InOrder<>(2, Long::valueOf, work(List.of(), task -> {
            throw new IllegalArgumentException("task " + task);
        }));
        assertThatThrownBy(() -> workers.run(0, 5, this::take))
                .hasRootCauseInstanceOf(IllegalArgumentException.class);
    }
}
