package dev.anachron.protocol.generals;

import dev.anachron.base.NodeId;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects what one lieutenant hears about one order, and computes his decision by recursive
 * majority: OM(m) of Lamport, Shostak and Pease, section 3. A <i>path</i> lists the generals who
 * passed a plan on. He hears a plan along every path of up to m+1 generals.
 */
final class Council {
    private final NodeId self;
    private final List<NodeId> generals;
    private final int depth;
    private final Set<Bug> bugs;
    private final Map<List<NodeId>, Plan> heard = new LinkedHashMap<>();

    /**
     * A council of all generals.
     *
     * @param depth m: how many traitors it tolerates, if there are more than 3m generals
     */
    Council(NodeId self, List<NodeId> generals, int depth, Set<Bug> bugs) {
        this.self = self;
        this.generals = generals;
        this.depth = depth;
        this.bugs = bugs;
    }

    /**
     * Records an order; only the first one for each path counts. Returns whether the lieutenant
     * must pass it on.
     */
    boolean hear(Order order) {
        boolean isNew = heard.putIfAbsent(order.path(), order.plan()) == null;
        return isNew && order.path().size() <= depth;
    }

    Plan decision(NodeId commander) {
        return bugs.contains(Bug.OBEY_AT_ONCE)
                ? heard.getOrDefault(List.of(commander), Plan.RETREAT)
                : decision(List.of(commander));
    }

    /**
     * The plan that the path's last general is taken to have sent: the majority of his own message
     * and the others' reports of it.
     */
    private Plan decision(List<NodeId> path) {
        Plan told = heard.getOrDefault(path, Plan.RETREAT);
        if (path.size() > depth) {
            return told;
        }
        List<Plan> votes = new ArrayList<>(List.of(told));
        for (NodeId other : generals) {
            if (!other.equals(self) && !path.contains(other)) {
                List<NodeId> longer = new ArrayList<>(path);
                longer.add(other);
                votes.add(decision(longer));
            }
        }
        return majority(votes, bugs.contains(Bug.TIES_FOR_COMMANDER) ? told : Plan.RETREAT);
    }

    /** The plan of more than half of them, if there is one. */
    private static Plan majority(List<Plan> votes, Plan otherwise) {
        for (Plan plan : votes) {
            long same = votes.stream().filter(plan::equals).count();
            if (2 * same > votes.size()) {
                return plan;
            }
        }
        return otherwise;
    }
}
