package dev.anachron.engine;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.client.Client;
import dev.anachron.client.ClientContext;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.ConnectionPool;
import dev.anachron.workload.Workload;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Gives each further connection of an open client a process. */
final class Connections implements ConnectionPool {
    /** With this many parties in a run, clients skip requests instead. */
    private static final int PARTIES_AT_MOST = 200_000;

    final Client first;
    private final Kernel kernel;
    private final SimProcess owner;
    private final int clients;

    /** The oldest first, so that few connections carry most operations. */
    private final Queue<SimProcess> idle =
            new PriorityQueue<>(Comparator.comparingInt(one -> one.index));

    private int process;

    Connections(
            Kernel kernel,
            ClientSettings settings,
            @Nullable Workload workload,
            ClientContext context) {
        this.kernel = kernel;
        this.owner = kernel.process(settings.id());
        this.clients = context.clients();
        this.process = context.number();
        this.first = Client.open(settings, workload, context, this);
    }

    @Override
    public boolean send(Command command) {
        if (idle.isEmpty() && kernel.partyCount() >= PARTIES_AT_MOST) {
            return false;
        }
        SimProcess connection = idle.isEmpty() ? connect() : idle.remove();
        connection.schedule.arm(new Client.Arrival(command), connection.clock.monotonicNanos());
        return true;
    }

    private SimProcess connect() {
        int cause = kernel.recorder().cause();
        SimProcess connection = kernel.add(
                owner.id.connection(owner.connections.size() + 2), owner.clock, owner.workTime);
        owner.connections.add(connection);
        connection.start(first.connection(connection.id));
        kernel.recorder().causedBy(cause);
        return connection;
    }

    @Override
    public void release(NodeId connection) {
        idle.add(kernel.process(connection));
    }

    @Override
    public int nextProcess() {
        process += clients;
        return process;
    }
}
