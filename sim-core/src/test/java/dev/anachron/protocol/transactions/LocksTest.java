package dev.anachron.protocol.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.transactions.Locks.Lock;
import dev.anachron.protocol.transactions.Locks.Mode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the shortcuts for long queues with the blockers of each single transaction. */
@Tag("long")
class LocksTest {
    private static final int STEPS = 20_000;
    private static final List<String> TARGETS = List.of("a", "ab", "b");
    private static final List<Mode> MODES =
            List.of(Mode.SHARED, Mode.SHARED, Mode.SHARED, Mode.UPDATE, Mode.EXCLUSIVE);

    private final Random random = new Random(1);
    private final Locks locks = new Locks();

    @Test
    void aDeadlockIsTheFirstShortestCycle() {
        int cycles = 0;
        for (int i = 0; i < STEPS; i++) {
            step();
            for (TransactionKey waiter : edges().keySet()) {
                List<TransactionKey> cycle = cycle(waiter);
                assertThat(locks.deadlock(waiter)).isEqualTo(cycle);
                cycles += cycle.size() > 2 ? 1 : 0;
            }
        }
        assertThat(cycles).isPositive();
    }

    @Test
    void exactlyThoseWaitThatHaveBlockers() {
        for (int i = 0; i < STEPS; i++) {
            step();
            assertThat(edges().values()).noneMatch(Set::isEmpty);
            assertThat(locks.held())
                    .noneMatch(one -> locks.held().stream().anyMatch(one::conflicts));
        }
    }

    @Test
    void aWaitBeginsAgainWhenItsBlockersChange() {
        for (int i = 0; i < STEPS; i++) {
            WaitsFor before = new WaitsFor(locks);
            Map<TransactionKey, Set<TransactionKey>> old = edges();
            for (int steps = random.nextInt(8); steps >= 0; steps--) {
                step();
            }
            WaitsFor now = new WaitsFor(locks);
            Map<TransactionKey, Set<TransactionKey>> edges = edges();

            assertThat(now.changedSince(before))
                    .isEqualTo(edges.keySet().stream()
                            .filter(one ->
                                    !Objects.requireNonNull(edges.get(one)).equals(old.get(one)))
                            .toList());
            assertThat(now.endedSince(before))
                    .isEqualTo(old.keySet().stream()
                            .filter(one -> !edges.containsKey(one))
                            .sorted()
                            .toList());
        }
    }

    private void step() {
        TransactionKey owner = new TransactionKey(new NodeId("c"), random.nextInt(7), 1, 0);
        int choice = random.nextInt(8);
        if (choice == 0) {
            locks.release(owner);
        } else if (edges().containsKey(owner)) {
            return;
        } else if (choice == 1) {
            locks.releaseReads(owner);
        } else {
            Mode mode = MODES.get(random.nextInt(MODES.size()));
            locks.take(
                    new Lock(owner, TARGETS.get(random.nextInt(3)), random.nextInt(6) == 0, mode));
        }
    }

    private Map<TransactionKey, Set<TransactionKey>> edges() {
        Map<TransactionKey, Set<TransactionKey>> edges = new LinkedHashMap<>();
        locks.waiting().forEach(lock -> edges.put(lock.owner(), locks.blockersOf(lock.owner())));
        return edges;
    }

    private List<TransactionKey> cycle(TransactionKey waiter) {
        Set<TransactionKey> seen = new TreeSet<>();
        List<List<TransactionKey>> paths = new ArrayList<>(List.of(List.of(waiter)));
        for (int i = 0; i < paths.size(); i++) {
            List<TransactionKey> path = paths.get(i);
            for (TransactionKey next : locks.blockersOf(path.get(path.size() - 1))) {
                if (next.equals(waiter)) {
                    return path;
                } else if (seen.add(next)) {
                    List<TransactionKey> longer = new ArrayList<>(path);
                    longer.add(next);
                    paths.add(longer);
                }
            }
        }
        return List.of();
    }
}
