package dev.anachron.page;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import dev.anachron.report.violation.Focus;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Selects the part of a transcript that explains the result of an operation: the actions of the
 * parties involved, and earlier events that still matter.
 */
final class Excerpt {
    private static final int MAX_LINES = 32;
    private static final int ROOM_FOR_KEYS = 10;

    private record Picked(long index, TraceEvent event, boolean key) {}

    private Excerpt() {}

    /** The excerpt; empty if no operation proves the violation. */
    static List<VariantView.Line> of(Trace trace, Focus focus) {
        Operation wrong = focus.wrong();
        if (wrong == null) {
            return List.of();
        }
        List<Operation> decisive = Stream.concat(
                        Stream.of(wrong), Stream.ofNullable(focus.missed()))
                .toList();
        List<Integer> ids = decisive.stream().map(Operation::id).toList();
        SortedSet<NodeId> parties = new TreeSet<>();
        for (Operation operation : decisive) {
            parties.add(operation.client());
            parties.add(Objects.requireNonNullElse(operation.servedBy(), operation.client()));
        }
        Deque<Picked> keyEvents = new ArrayDeque<>();
        Deque<Picked> others = new ArrayDeque<>();
        long index = 0;
        for (TraceEvent event : trace.events()) {
            if (event.atNanos() > wrong.returnedNanos()) {
                break;
            }
            if (isKey(event, wrong, ids)) {
                addLast(keyEvents, new Picked(index, event, true));
            } else if (isWorthShowing(event, parties)) {
                addLast(others, new Picked(index, event, false));
            }
            index++;
        }
        return lines(latest(keyEvents, others));
    }

    private static void addLast(Deque<Picked> latest, Picked newest) {
        latest.addLast(newest);
        if (latest.size() > MAX_LINES) {
            latest.removeFirst();
        }
    }

    /**
     * The latest events of both lists, in order. Some space is reserved for key events from any
     * time.
     */
    private static List<Picked> latest(Deque<Picked> keyEvents, Deque<Picked> others) {
        List<Picked> picked = new ArrayList<>();
        int room = MAX_LINES;
        while (room > 0 && !(keyEvents.isEmpty() && others.isEmpty())) {
            boolean key = others.isEmpty()
                    || (!keyEvents.isEmpty()
                            && keyEvents.getLast().index() > others.getLast().index());
            Picked next = key ? keyEvents.removeLast() : others.removeLast();
            if (key || room > ROOM_FOR_KEYS) {
                picked.addFirst(next);
                room--;
            }
        }
        return picked;
    }

    private static List<VariantView.Line> lines(List<Picked> picked) {
        List<VariantView.Line> lines = new ArrayList<>();
        long previous = -1;
        for (Picked shown : picked) {
            long skipped = previous < 0 ? 0 : shown.index() - previous - 1;
            String time = SimTime.text(shown.event().atNanos());
            lines.add(new VariantView.Line(
                    time,
                    shown.event().shownPlace(),
                    shown.event().shownText(),
                    shown.key(),
                    skipped));
            previous = shown.index();
        }
        return List.copyOf(lines);
    }

    /**
     * Whether an event is a key event: a fault, a change of leader, or part of the wrong operation
     * or of the write that it missed.
     */
    private static boolean isKey(TraceEvent event, Operation wrong, List<Integer> decisive) {
        return switch (event) {
            case TraceEvent.FaultChanged _, TraceEvent.ProcessChanged _ -> true;
            case TraceEvent.Noted noted when noted.fact() instanceof Fact.Role role -> role.leads();
            case TraceEvent.Invoked invoked -> decisive.contains(invoked.operation());
            case TraceEvent.Completed completed -> decisive.contains(completed.operation());
            case TraceEvent.Noted noted
            when noted.fact() instanceof Fact.Served served ->
                served.client().equals(wrong.client()) && event.atNanos() >= wrong.invokedNanos();
            default -> false;
        };
    }

    /**
     * Whether an event is worth showing. Disks and timers are left out, and of a message only its
     * end is shown.
     */
    private static boolean isWorthShowing(TraceEvent event, SortedSet<NodeId> parties) {
        return switch (event) {
            case TraceEvent.Delivered delivered ->
                parties.contains(delivered.from()) && parties.contains(delivered.to());
            case TraceEvent.Dropped dropped -> parties.contains(dropped.from());
            case TraceEvent.Noted noted ->
                parties.contains(noted.node()) && !(noted.fact() instanceof Fact.Append);
            case TraceEvent.Invoked invoked -> parties.contains(invoked.client());
            case TraceEvent.Completed completed -> parties.contains(completed.client());
            default -> false;
        };
    }
}
