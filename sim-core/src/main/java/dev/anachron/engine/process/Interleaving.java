package dev.anachron.engine.process;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The order in which a woken process reads its messages. A real server has a socket for each
 * sender, and cannot see which was filled first. So only the order within a connection is kept, and
 * each next message comes from a random sender, as with Go's {@code select}.
 *
 * <p>Rejected: drawing evenly among all orders, or among all connections. A single request would
 * then hardly ever come before a hundred heartbeats, or the thousand connections of an open client
 * would keep a node from hearing its peers.
 */
record Interleaving(RandomStream root, NodeId process) {
    /** Takes time linear in the number of messages. */
    List<Delivery> of(List<Delivery> messages) {
        return merged(split(messages, delivery -> delivery.from.owner()).stream()
                .map(ofParty -> merged(split(ofParty, delivery -> delivery.from)))
                .toList());
    }

    private static List<List<Delivery>> split(
            List<Delivery> messages, Function<Delivery, NodeId> sender) {
        Map<NodeId, List<Delivery>> bySender = new LinkedHashMap<>();
        for (Delivery message : messages) {
            bySender.computeIfAbsent(sender.apply(message), _ -> new ArrayList<>())
                    .add(message);
        }
        return List.copyOf(bySender.values());
    }

    private List<Delivery> merged(List<List<Delivery>> queues) {
        if (queues.size() < 2) {
            // Without a choice there is no stream, which would be in the hash.
            return queues.isEmpty() ? List.of() : queues.getFirst();
        }
        RandomStream random = root.child("wake").child(process.name());
        List<Iterator<Delivery>> ready = new ArrayList<>();
        queues.forEach(queue -> ready.add(queue.iterator()));
        List<Delivery> merged = new ArrayList<>();
        while (!ready.isEmpty()) {
            int drawn = random.nextInt(ready.size());
            merged.add(ready.get(drawn).next());
            if (!ready.get(drawn).hasNext()) {
                ready.set(drawn, ready.getLast());
                ready.removeLast();
            }
        }
        return merged;
    }
}
