package dev.anachron.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class WaitingRequestsTest {
    private static final List<NodeId> NODES = List.of(new NodeId("n1"), new NodeId("n2"));

    /** Requests leave in any order, some twice and some never, and nodes crash. */
    @Test
    void theLongestQueueIsThatOfAPlainMap() {
        for (int seed = 0; seed < 20; seed++) {
            RandomStream random = RandomStream.root(seed);
            WaitingRequests requests = new WaitingRequests();
            SortedMap<Long, NodeId> plain = new TreeMap<>();
            int longest = 0;
            for (long id = 0; id < 1000; id++) {
                NodeId node = random.pick(NODES);
                if (random.chance(0.4)) {
                    requests.sent(id, id, node);
                    plain.put(id, node);
                    longest = Math.max(longest, Collections.frequency(plain.values(), node));
                } else if (random.chance(0.01)) {
                    requests.crashed(id, node);
                    plain.values().removeIf(node::equals);
                } else {
                    long earlier = id - random.nextInt(30);
                    requests.left(id, earlier);
                    plain.remove(earlier);
                }
                assertThat(requests.longest()).isEqualTo(longest);
            }
        }
    }
}
