package dev.anachron.check.order.ambiguous.shortcut;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.RandomStream;
import dev.anachron.check.order.ambiguous.search.WorkBudget;
import java.util.BitSet;
import org.junit.jupiter.api.Test;

class TransitiveClosureTest {
    private static final int NODES = 150;

    @Test
    void knowsEveryPathAfterEachEdge() {
        RandomStream random = RandomStream.root(1);
        TransitiveClosure closure = new TransitiveClosure(NODES, new WorkBudget(Long.MAX_VALUE));
        boolean[][] path = new boolean[NODES][NODES];
        for (int edge = 0; edge < 300; edge++) {
            int one = random.nextInt(NODES);
            int other = random.nextInt(NODES);
            if (one == other || path[other][one]) {
                continue;
            }
            closure.add(one, other);
            BitSet wrong = new BitSet();
            for (int from = 0; from < NODES; from++) {
                for (int to = 0; to < NODES; to++) {
                    path[from][to] |=
                            (from == one || path[from][one]) && (to == other || path[other][to]);
                    wrong.set(from * NODES + to, path[from][to] != closure.before(from, to));
                }
            }
            assertThat(wrong.isEmpty()).as("after edge %d", edge).isTrue();
        }
    }
}
