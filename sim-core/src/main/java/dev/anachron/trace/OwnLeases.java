package dev.anachron.trace;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.spi.NodeState;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Computes from a run when each node held a lease, and when its own clock showed that the lease had
 * expired.
 */
public final class OwnLeases {
    private OwnLeases() {}

    public enum Standing {
        NONE,
        VALID,
        EXPIRED
    }

    /**
     * For each node that had a lease, its standing from each moment on. Empty if the nodes' states
     * were not recorded in this time.
     */
    public static Map<NodeId, NavigableMap<Long, Standing>> of(
            States states, Trace trace, Interval time) {
        Map<NodeId, NavigableMap<Long, Standing>> all = new TreeMap<>();
        if (states.leases().isEmpty() || !states.covers(time)) {
            return all;
        }
        Clocks clocks = new Clocks();
        trace.events().insights().forEach(clocks::take);
        Map<NodeId, String> names = new TreeMap<>();
        for (States.Leased leased : states.leases()) {
            NodeState.Lease lease = leased.lease();
            NodeId node = leased.node();
            long nanos = leased.atNanos();
            if (nanos > time.toNanos()) {
                break;
            } else if (lease == null ? leased.name().equals(names.get(node)) : !lease.backing()) {
                names.put(node, leased.name());
                NavigableMap<Long, Standing> standings =
                        all.computeIfAbsent(node, _ -> new TreeMap<>());
                // The lease was extended or ended early, so its earlier expiry is void.
                if (standings.higherKey(nanos) != null) {
                    standings.remove(standings.lastKey());
                }
                standings.put(nanos, lease == null ? Standing.NONE : Standing.VALID);
                if (lease != null) {
                    long end =
                            clocks.whenShows(node, lease.byWallClock(), lease.untilNanos(), nanos);
                    standings.put(end, Standing.EXPIRED);
                }
            }
        }
        return all;
    }
}
