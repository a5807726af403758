package dev.anachron.client;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;

import java.util.List;

/**
 * Chooses the node to ask as database drivers do: it leaves a node that does not answer, and
 * returns to a better one. It applies only to requests that any node can serve.
 *
 * @param byDistance whether near nodes come first, and not those that the scenario lists first
 * @param spreads whether it draws among the nodes of a region
 */
record DriverPolicy(String name, String summary, boolean byDistance, boolean spreads)
        implements ReadPolicy {
    @Override
    public NodeId first(Session session, RandomStream random) {
        return among(session.reachable(), session, random);
    }

    @Override
    public NodeId among(List<NodeId> nodes, Session session, RandomStream random) {
        return spreads ? random.pick(session.reach().besideFirst(nodes)) : nodes.getFirst();
    }

    @Override
    public NodeId next(Session session, NodeId asked, RandomStream random) {
        return session.after(asked);
    }

    @Override
    public boolean returnsTo(NodeId previous, NodeId current, Session session) {
        if (!byDistance) {
            return session.reachable().indexOf(previous) < session.reachable().indexOf(current);
        }
        Distance toPrevious = session.reach().distance(previous);
        Distance toCurrent = session.reach().distance(current);
        return Distance.ORDER.compare(toPrevious, toCurrent) < 0
                || (spreads && toPrevious.isBeside(toCurrent));
    }
}
