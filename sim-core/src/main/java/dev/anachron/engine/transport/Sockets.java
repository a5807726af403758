package dev.anachron.engine.transport;

import dev.anachron.base.NodeId;
import dev.anachron.client.Client;
import dev.anachron.client.Tcp;
import dev.anachron.engine.loop.EventLoop;
import dev.anachron.engine.process.Processes;
import dev.anachron.engine.process.SimProcess;
import dev.anachron.engine.recording.Disturbances;
import dev.anachron.spi.Message;

/**
 * Tells clients what their TCP connections would show: that a message was lost, that a server
 * crashed, or that a request is still on its way.
 */
public final class Sockets implements Tcp {
    private final Routes routes;
    private final Processes processes;
    private final EventLoop loop;
    private final Disturbances disturbances;

    Sockets(Routes routes, Processes processes, EventLoop loop, Disturbances disturbances) {
        this.routes = routes;
        this.processes = processes;
        this.loop = loop;
        this.disturbances = disturbances;
    }

    /**
     * Reports a lost or altered message: to the client that sent or awaited it, or else as a
     * disturbance within the cluster.
     */
    void lost(NodeId from, NodeId to, Message message) {
        SimProcess sender = processes.get(from);
        SimProcess receiver = processes.get(to);
        SimProcess farEnd = sender.party.isNode() ? receiver : sender;
        if (farEnd.party.isNode()) {
            disturbances.inCluster();
        } else if (farEnd.life.isUp() && farEnd.life.node() instanceof Client client) {
            client.onLost(sender.party.isNode() ? from : to, message);
        }
    }

    public void crashed(NodeId node) {
        disturbances.inCluster();
        for (SimProcess other : processes.all()) {
            if (other.life.isUp() && other.life.node() instanceof Client client) {
                client.onCrashed(node);
            }
        }
    }

    @Override
    public long mark() {
        return disturbances.count();
    }

    @Override
    public boolean mayHaveLost(NodeId node, long mark) {
        return disturbances.anyAfter(mark, node);
    }

    @Override
    public boolean isUnderWay(NodeId connection, NodeId node) {
        SimProcess server = processes.get(node);
        long requestNanos = routes.latestArrivalNanos(processes.get(connection), node);
        return Math.max(requestNanos, routes.latestArrivalNanos(server, connection))
                        >= loop.nowNanos()
                || server.hasYetToRead(requestNanos);
    }
}
