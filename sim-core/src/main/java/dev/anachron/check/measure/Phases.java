package dev.anachron.check.measure;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;

/** Divides a run into phases in which nothing changed that decides whether its store can answer. */
final class Phases {
    private static final Question<Phases> QUESTION =
            run -> new Phases(run.timeline(), Math.max(1, run.endNanos()));

    private final List<Phase> all = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final Set<Trouble> troubles = new LinkedHashSet<>();
    private int elections;

    /** The phase that was looked up last, since most operations are in that of the one before. */
    private int latest;

    private long sinceNanos;

    /** A condition that may keep the store from answering. */
    sealed interface Trouble {
        /** The strike of a fault with this number is active. */
        record Fault(int number) implements Trouble {}

        /** A node or client is down or paused. */
        record Stopped(NodeId node) implements Trouble {}

        /** The nodes have roles, and none leads. */
        record NoLeader() implements Trouble {}
    }

    /**
     * A phase without a change.
     *
     * @param elections the number of leaders elected so far
     */
    record Phase(long fromNanos, long toNanos, Set<Trouble> troubles, int elections) {

        boolean hasFault() {
            return troubles.stream().anyMatch(trouble -> !(trouble instanceof Trouble.NoLeader));
        }

        /** Whether an operation that failed in the other phase would have failed in this one. */
        boolean isNoBetterThan(Phase other) {
            return elections == other.elections && troubles.containsAll(other.troubles);
        }
    }

    private record Change(long atNanos, LongConsumer effect) {}

    static Phases of(Dossier run) {
        return run.answer(QUESTION);
    }

    private Phases(ClusterTimeline timeline, long endNanos) {
        timeline.faults()
                .forEach(fault -> during(fault, new Trouble.Fault(fault.began().fault()), true));
        for (Span<ProcessChanged> stop : timeline.stops()) {
            // A node that crashes while it is paused does not run in between.
            during(
                    stop.endedBy(ProcessChanged.Change.CRASHED)
                            ? new Span<>(stop.began(), null)
                            : stop,
                    new Trouble.Stopped(stop.began().node()),
                    true);
        }
        if (!timeline.roles().isEmpty()) {
            troubles.add(new Trouble.NoLeader());
        }
        timeline.timesWithLeader().forEach(led -> during(led, new Trouble.NoLeader(), false));
        timeline.leaderships()
                .forEach(role -> changes.add(new Change(role.fromNanos(), this::elected)));
        changes.sort(Comparator.comparingLong(Change::atNanos));
        changes.forEach(change -> change.effect().accept(change.atNanos()));
        end(endNanos);
    }

    private void during(Span<?> span, Trouble trouble, boolean present) {
        changes.add(new Change(span.fromNanos(), atNanos -> set(trouble, present, atNanos)));
        if (span.ended() != null) {
            changes.add(new Change(span.toNanos(), atNanos -> set(trouble, !present, atNanos)));
        }
    }

    private void elected(long atNanos) {
        end(atNanos);
        elections++;
    }

    private void set(Trouble trouble, boolean began, long atNanos) {
        if (troubles.contains(trouble) != began) {
            end(atNanos);
            if (began) {
                troubles.add(trouble);
            } else {
                troubles.remove(trouble);
            }
        }
    }

    private void end(long atNanos) {
        if (atNanos > sinceNanos) {
            all.add(new Phase(sinceNanos, atNanos, new LinkedHashSet<>(troubles), elections));
            sinceNanos = atNanos;
        }
    }

    int count() {
        return all.size();
    }

    Phase get(int number) {
        return all.get(number);
    }

    /** The number of the phase at a moment. */
    int at(long nanos) {
        int found = latest;
        if (nanos < all.get(found).fromNanos() || nanos >= all.get(found).toNanos()) {
            found = Math.min(
                    all.size() - 1, BinarySearch.firstIndex(all, phase -> phase.toNanos() > nanos));
            latest = found;
        }
        return found;
    }

    /** The edges of the trouble that a time meets, as far as they are in or next to its phases. */
    Interval troubleAround(Interval time) {
        int first = at(time.fromNanos());
        int last = at(Math.max(time.fromNanos(), time.toNanos() - 1));
        if (first == last && !isTroubled(first)) {
            return new Interval(0, SimTime.NEVER);
        }
        long fromNanos = !isTroubled(first)
                ? get(first).toNanos()
                : isTroubled(first - 1) ? 0 : get(first).fromNanos();
        long toNanos = !isTroubled(last)
                ? get(last).fromNanos()
                : isTroubled(last + 1) ? SimTime.NEVER : get(last).toNanos();
        return new Interval(fromNanos, toNanos);
    }

    private boolean isTroubled(int number) {
        return number >= 0 && number < all.size() && !get(number).troubles().isEmpty();
    }
}
