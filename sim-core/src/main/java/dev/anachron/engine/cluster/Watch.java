package dev.anachron.engine.cluster;

import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.engine.process.SimProcess;
import dev.anachron.engine.process.Timers;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.NodeState.Field;
import dev.anachron.spi.NodeState.Lease;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.States;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Records how the roles, fields, leases and timers of nodes change after each handler, for
 * pictures. At moments that are not wanted, it only remembers which nodes were active, and reads
 * their states later.
 */
public final class Watch {
    private static final NodeState DOWN =
            new NodeState("", 0, false, List.of(), List.of(), RoleKind.OTHER);

    public final LocalValues values = new LocalValues();
    private final LongPredicate wanted;
    private final Map<SimProcess, Seen> nodes = new LinkedHashMap<>();
    private final List<States.Change> changes = new ArrayList<>();
    private final List<States.Leased> leases = new ArrayList<>();
    private final List<States.Timeout> timeouts = new ArrayList<>();
    private final List<Interval> gaps = new ArrayList<>();

    /** The first change since the last look; never if there was none. */
    private long unseenNanos = SimTime.NEVER;

    private static final class Seen {
        NodeState state = DOWN;
        long atNanos;
        boolean unseen;

        /** The generation of its longest running timer; 0 for none. */
        long timer;
    }

    /**
     * Prepares the recording.
     *
     * @param wanted the moments at which states are wanted
     */
    public Watch(LongPredicate wanted) {
        this.wanted = wanted;
    }

    /** The effects of a handler were applied, or the node has crashed. */
    public void changed(long atNanos, SimProcess process) {
        Seen seen = nodes.computeIfAbsent(process, _ -> new Seen());
        seen.atNanos = atNanos;
        seen.unseen = true;
        if (wanted.test(atNanos)) {
            if (unseenNanos != SimTime.NEVER) {
                gaps.add(new Interval(unseenNanos, atNanos));
            }
            unseenNanos = SimTime.NEVER;
            lookAtAll();
        } else {
            unseenNanos = Math.min(unseenNanos, atNanos);
        }
    }

    private void lookAtAll() {
        nodes.forEach((process, seen) -> {
            if (seen.unseen) {
                look(process, seen);
            }
        });
    }

    private void look(SimProcess process, Seen seen) {
        seen.unseen = false;
        NodeState before = seen.state;
        NodeState now = process.life.isUp() ? process.handlers.state() : DOWN;
        seen.state = now;
        compare(process, seen.atNanos, before, now);
        lookAtTimers(process, seen);
        values.look(seen.atNanos, process);
    }

    private void lookAtTimers(SimProcess process, Seen seen) {
        Timers.Timeout longest = process.timers.longest();
        long generation = longest == null ? 0 : longest.generation;
        if (generation != seen.timer) {
            seen.timer = generation;
            timeouts.add(
                    longest == null
                            ? new States.Timeout(seen.atNanos, process.id, null, 0, 0)
                            : new States.Timeout(
                                    seen.atNanos,
                                    process.id,
                                    longest.timer,
                                    longest.localSetNanos,
                                    longest.lengthNanos()));
        }
    }

    private void compare(SimProcess process, long atNanos, NodeState before, NodeState now) {
        if (!before.role().equals(now.role())) {
            change(process, atNanos, States.ROLE, now.role().isEmpty() ? null : now.role());
        }
        if (before.kind() != now.kind()) {
            change(
                    process,
                    atNanos,
                    States.ROLE_KIND,
                    now.kind() == RoleKind.OTHER ? null : now.kind().name());
        }
        if (before.leads() != now.leads()) {
            change(process, atNanos, States.LEADS, now.leads() ? "yes" : null);
        }
        compareFields(process, atNanos, new Indexed(before.fields()), new Indexed(now.fields()));
        compareLeases(process, atNanos, before.leases(), now.leases());
    }

    private void compareFields(SimProcess process, long atNanos, Indexed before, Indexed now) {
        for (int i = 0; i < now.all.size(); i++) {
            Field field = now.all.get(i);
            Field old = before.find(field.name(), i);
            if (old == null || !old.value().equals(field.value())) {
                changes.add(new States.Change(
                        atNanos, process.id, field.name(), field.value(), field.meaning()));
            }
        }
        for (int i = 0; i < before.all.size(); i++) {
            Field old = before.all.get(i);
            if (now.find(old.name(), i) == null) {
                change(process, atNanos, old.name(), null);
            }
        }
    }

    private void change(SimProcess process, long atNanos, String field, @Nullable String value) {
        changes.add(new States.Change(atNanos, process.id, field, value));
    }

    /**
     * The fields of a state. An overloaded node may have one for each of thousands of open
     * requests.
     */
    private static final class Indexed {
        final List<Field> all;
        private final Map<String, Field> byName = new LinkedHashMap<>();

        Indexed(List<Field> all) {
            this.all = all;
        }

        /** The field with a name, which is usually at the same place as before. */
        @Nullable
        Field find(String name, int place) {
            if (place < all.size() && all.get(place).name().equals(name)) {
                return all.get(place);
            }
            if (byName.isEmpty()) {
                all.forEach(field -> byName.putIfAbsent(field.name(), field));
            }
            return byName.get(name);
        }
    }

    private void compareLeases(
            SimProcess process, long atNanos, List<Lease> before, List<Lease> now) {
        for (Lease lease : now) {
            if (!before.contains(lease)) {
                leases.add(new States.Leased(atNanos, process.id, lease.name(), lease));
            }
        }
        for (Lease old : before) {
            if (now.stream().noneMatch(lease -> lease.name().equals(old.name()))) {
                leases.add(new States.Leased(atNanos, process.id, old.name(), null));
            }
        }
    }

    /** The states of a run that was simulated at least up to this moment. */
    public States states(long untilNanos) {
        List<Interval> all = new ArrayList<>(gaps);
        all.add(new Interval(
                unseenNanos == SimTime.NEVER ? untilNanos : unseenNanos, SimTime.NEVER));
        return new States(
                List.copyOf(changes),
                List.copyOf(leases),
                List.copyOf(timeouts),
                values.changes(),
                List.copyOf(all));
    }
}
