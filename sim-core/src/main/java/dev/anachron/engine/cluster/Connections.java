package dev.anachron.engine.cluster;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.client.Client;
import dev.anachron.client.ClientContext;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.ClientTimer;
import dev.anachron.client.ConnectionPool;
import dev.anachron.engine.process.ProcessContext;
import dev.anachron.engine.process.Processes;
import dev.anachron.engine.process.SimProcess;
import dev.anachron.network.Hop;
import dev.anachron.workload.Workload;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The connection pool of an open client, which sends at its rate without waiting. It reuses idle
 * connections, and creates a process for each new one.
 */
final class Connections implements ConnectionPool {
    /** With this many parties in a run, clients skip requests instead. */
    private static final int PARTIES_AT_MOST = 200_000;

    final Client first;
    private final Processes processes;
    private final ProcessContext shared;
    private final SimProcess owner;
    private final int clients;

    /** The oldest first, so that few connections carry most operations. */
    private final Queue<SimProcess> idle =
            new PriorityQueue<>(Comparator.comparingInt(process -> process.party.index()));

    private int lastProcessNumber;

    Connections(
            Processes processes,
            ProcessContext shared,
            ClientSettings settings,
            @Nullable Workload workload,
            ClientContext context) {
        this.processes = processes;
        this.shared = shared;
        this.owner = processes.get(settings.id());
        this.clients = context.clients();
        this.lastProcessNumber = context.number();
        this.first = new Client(settings, workload, context, this);
    }

    @Override
    public boolean send(Command command) {
        if (idle.isEmpty() && processes.all().size() >= PARTIES_AT_MOST) {
            return false;
        }
        SimProcess connection = idle.isEmpty() ? connect() : idle.remove();
        connection.timers.arm(new ClientTimer.Arrival(command), connection.clock.monotonicNanos());
        return true;
    }

    private SimProcess connect() {
        int cause = shared.recorder().cause();
        Hop hop = shared.recorder().allowances.current();
        SimProcess connection = processes.connect(owner, shared);
        connection.life.start(new Client(first, connection.id), false);
        shared.recorder().causedBy(cause, hop);
        return connection;
    }

    @Override
    public void retryAfter(NodeId id, long delayNanos) {
        SimProcess connection = processes.get(id);
        connection.timers.arm(
                ClientTimer.RETRY_DUE, SimTime.plus(connection.clock.monotonicNanos(), delayNanos));
    }

    @Override
    public void release(NodeId connection) {
        idle.add(processes.get(connection));
    }

    @Override
    public int nextProcess() {
        lastProcessNumber += clients;
        return lastProcessNumber;
    }
}
