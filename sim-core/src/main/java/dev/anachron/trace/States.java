package dev.anachron.trace;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.RoleKind;
import dev.anachron.spi.Timer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The states of nodes during a run, as they describe themselves: every change of a field, in the
 * order of time.
 *
 * @param changes the changes of roles and fields
 * @param leases the leases that began, were extended, or ended early
 * @param timeouts the changes of each node's longest running timer
 * @param gaps the times in which the nodes were not watched, so that their changes are missing or
 *     late
 */
public record States(
        List<Change> changes,
        List<Leased> leases,
        List<Timeout> timeouts,
        List<LocalValue> values,
        List<Interval> gaps) {
    /** Without timeouts and values. */
    public States(List<Change> changes, List<Leased> leases) {
        this(changes, leases, List.of(), List.of(), List.of());
    }
    /** For a run whose states were not recorded. */
    public static final States NONE = new States(List.of(), List.of());

    /** The name of the field with a node's role. */
    public static final String ROLE = "role";

    /**
     * The name of the field with the name of a node's {@link RoleKind}, unless that is
     * {@code OTHER}.
     */
    public static final String ROLE_KIND = "role kind";

    /** The name of a field that nodes have while they believe that they lead. */
    public static final String LEADS = "leads";

    /**
     * A new value of a field.
     *
     * @param value null if the field was removed
     */
    public record Change(
            long atNanos,
            NodeId node,
            String field,
            @Nullable String value,
            NodeState.Meaning meaning) {
        /** Of a field that is only listed, or that has one of the names above. */
        public Change(long atNanos, NodeId node, String field, @Nullable String value) {
            this(atNanos, node, field, value, NodeState.Meaning.NONE);
        }

        /** As on the node's card. */
        public String text() {
            return field + ": " + value;
        }
    }

    /**
     * A new end of a lease.
     *
     * @param lease null if the node no longer has it
     */
    public record Leased(long atNanos, NodeId node, String name, NodeState.@Nullable Lease lease) {}

    /**
     * A node's longest running timer from a moment on. Shorter ones mostly repeat something while
     * it runs.
     *
     * @param timer null if none runs
     * @param setNanos when it was set, by the node's monotonic clock
     */
    public record Timeout(
            long atNanos, NodeId node, @Nullable Timer timer, long setNanos, long lengthNanos) {}

    public boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Whether the nodes were watched all through this time. */
    public boolean covers(Interval time) {
        return gaps.stream()
                .noneMatch(gap ->
                        gap.fromNanos() <= time.toNanos() && time.fromNanos() < gap.toNanos());
    }

    /** An object in a node's own copy, from a moment on; null while the node is down. */
    public record LocalValue(
            long atNanos, NodeId node, String key, @Nullable Value value) {}
}
