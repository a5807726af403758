package dev.anachron.engine.transport;

import dev.anachron.base.NodeId;
import dev.anachron.engine.loop.EventLoop;
import dev.anachron.engine.process.Processes;
import dev.anachron.engine.process.SimProcess;
import dev.anachron.network.Envelope;
import dev.anachron.network.Link;
import dev.anachron.network.Network;
import dev.anachron.observation.SimulationException;
import dev.anachron.spi.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the receiver and the link of a message for the transport. Each route is made only once,
 * since its link remembers the last arrival.
 */
final class Routes {
    private final Network network;
    private final Processes processes;
    private final EventLoop loop;

    /** Routes are kept by the index of the sender, and by the receiver. */
    private final List<Map<NodeId, Route>> routes = new ArrayList<>();

    /**
     * Caches routes by a hash of sender and receiver, since every message needs a route. The length
     * must be a power of two.
     */
    private final @Nullable Route[] recent = new Route[1024];

    /** @param sender the index of {@code from} */
    record Route(NodeId from, int sender, SimProcess to, Link link) {}

    Routes(Network network, Processes processes, EventLoop loop) {
        this.network = network;
        this.processes = processes;
        this.loop = loop;
    }

    Route of(Envelope envelope) {
        return between(processes.get(envelope.from()), envelope.to(), envelope.message());
    }

    boolean hasSent(SimProcess from, NodeId to) {
        return routesOf(from).containsKey(to);
    }

    /**
     * When the last message sent so far on this route arrives; {@code Long.MIN_VALUE} if none was
     * sent.
     */
    long latestArrivalNanos(SimProcess from, NodeId to) {
        Route route = routesOf(from).get(to);
        return route == null ? Long.MIN_VALUE : route.link.latestArrivalNanos();
    }

    Route between(SimProcess from, NodeId to, Message message) {
        int slot = (127 * from.party.index() + to.hashCode()) & (recent.length - 1);
        Route route = recent[slot];
        if (route == null || !route.from.equals(from.id) || !route.to.id.equals(to)) {
            route = findRoute(from, to, message);
            recent[slot] = route;
        }
        return route;
    }

    private Route findRoute(SimProcess from, NodeId to, Message message) {
        Route route = routesOf(from).get(to);
        if (route == null) {
            if (!processes.has(to)) {
                throw new SimulationException(
                        loop.nowNanos(),
                        from.id + " sends " + message.text() + " to " + to
                                + ", but there is no node or client named " + to);
            }
            route = new Route(
                    from.id, from.party.index(), processes.get(to), network.link(from.id, to));
            routesOf(from).put(to, route);
        }
        return route;
    }

    private Map<NodeId, Route> routesOf(SimProcess from) {
        while (routes.size() <= from.party.index()) {
            routes.add(new LinkedHashMap<>());
        }
        return routes.get(from.party.index());
    }
}
