package dev.anachron.engine.process;

import dev.anachron.base.NodeId;
import dev.anachron.scenario.Setup.ClockError;
import dev.anachron.scenario.Setup.Work;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** All processes of a run: nodes, clients, then further connections of clients. */
public final class Processes {
    private final Map<NodeId, SimProcess> byName = new LinkedHashMap<>();

    /**
     * Shared, since lists for each of a thousand processes would not fit the processor's caches.
     */
    private final Deque<Effects> unused = new ArrayDeque<>();

    public SimProcess add(NodeId id, ClockError error, Work work, ProcessContext context) {
        SimClock clock = new SimClock(error, context.loop(), context.recorder().faults);
        return add(new SimProcess(id, id, clock, work, context, unused));
    }

    /** Adds a further connection of an open client. */
    public SimProcess connect(SimProcess client, ProcessContext context) {
        NodeId id = client.id.connection(client.connections.size() + 2);
        SimProcess connection =
                new SimProcess(id, client.id, client.clock, Work.NONE, context, unused);
        client.connections.add(connection);
        return add(connection);
    }

    private SimProcess add(SimProcess process) {
        byName.put(process.id, process);
        return process;
    }

    public boolean has(NodeId id) {
        return byName.containsKey(id);
    }

    public SimProcess get(NodeId id) {
        SimProcess process = byName.get(id);
        if (process == null) {
            throw new IllegalArgumentException("there is no node or client named " + id);
        }
        return process;
    }

    public Collection<SimProcess> all() {
        return byName.values();
    }

    /** The nodes and clients, without further connections. */
    public List<NodeId> parties() {
        return all().stream()
                .takeWhile(process -> !process.isConnection)
                .map(process -> process.id)
                .toList();
    }
}
