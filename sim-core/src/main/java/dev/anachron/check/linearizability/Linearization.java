package dev.anachron.check.linearizability;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.SingleCopy;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An order of one object's calls that grows at its end, and is legal at all times. Only
 * {@link #take} extends it, so whatever calls are proposed, a complete order proves
 * linearizability.
 *
 * <p>A call is <em>open</em> once all calls that returned before it began are in the order. An open
 * call that only observes joins as soon as it fits, since it cannot harm another. Calls are named
 * by their place in the list.
 */
final class Linearization {
    /** Open changes with equal effects can stand in for each other. */
    private record Effect(Command command, @Nullable Value result) {}

    private final ObjectKind kind;
    private final List<Call> calls;
    private final List<Integer> byReturn;
    private final BitSet taken = new BitSet();

    /** The open changes; the first to return is the most urgent. */
    private final Map<Effect, Queue<Integer>> changes = new LinkedHashMap<>();

    /** The open reads that do not fit yet, by the value that they wait for. */
    private final Map<Value, List<Integer>> reads = new LinkedHashMap<>();

    /** The open calls that wait for their condition to fail. */
    private final List<Integer> refusals = new ArrayList<>();

    private Value state = Value.NIL;
    private int openedCount;
    private int returnedCount;

    /** @param calls in the order of their invocations */
    Linearization(ObjectKind kind, List<Call> calls) {
        this.kind = kind;
        this.calls = calls;
        this.byReturn = IntStream.range(0, calls.size())
                .filter(place -> calls.get(place).certain())
                .boxed()
                .sorted(urgency())
                .toList();
        openMore();
    }

    private Comparator<Integer> urgency() {
        return Comparator.comparingLong(place -> calls.get(place).returnedNanos());
    }

    Value state() {
        return state;
    }

    /** Whether the order has every call that has to take effect. */
    boolean isComplete() {
        return returnedCount == byReturn.size();
    }

    boolean has(int place) {
        return taken.get(place);
    }

    boolean isOpen(int place) {
        return place < openedCount;
    }

    /** Whether an object with this value can give the call's answer. */
    boolean fits(int place, Value held) {
        return after(place, held) != null;
    }

    private @Nullable Value after(int place, Value held) {
        return SingleCopy.step(
                kind, held, calls.get(place).command(), calls.get(place).result());
    }

    /** Adds a call if it may come next, and then the observers that fit. */
    void add(int place) {
        if (take(place)) {
            refusals.removeIf(this::take);
            if (!reads.isEmpty()) {
                reads.computeIfPresent(asRead(state), (_, waiting) -> {
                    waiting.removeIf(this::take);
                    return waiting.isEmpty() ? null : waiting;
                });
            }
            openMore();
        }
    }

    /** Adds the most urgent open call that can have been this command now, if there is one. */
    void execute(Command command) {
        Integer place = command.answers()
                ? mostUrgent(new Effect(command, command.answer(state, command.appliedTo(state))))
                : null;
        if (place == null) {
            place = mostUrgent(new Effect(command, null));
        }
        if (place != null) {
            add(place);
        }
    }

    private @Nullable Integer mostUrgent(Effect effect) {
        Queue<Integer> equal = changes.get(effect);
        if (equal == null) {
            return null;
        }
        Integer place = equal.poll();
        if (equal.isEmpty()) {
            changes.remove(effect);
        }
        return place;
    }

    private boolean take(int place) {
        Value after = isOpen(place) && !has(place) ? after(place, state) : null;
        if (after == null) {
            return false;
        }
        state = after;
        taken.set(place);
        while (!isComplete() && has(byReturn.get(returnedCount))) {
            returnedCount++;
        }
        return true;
    }

    private void openMore() {
        while (openedCount < calls.size()
                && !isComplete()
                && calls.get(openedCount).invokedNanos()
                        <= calls.get(byReturn.get(returnedCount)).returnedNanos()) {
            int place = openedCount++;
            Call call = calls.get(place);
            if (!call.observes()) {
                changes.computeIfAbsent(
                                new Effect(call.command(), call.result()),
                                _ -> new PriorityQueue<>(urgency()))
                        .add(place);
            } else if (!take(place)) {
                Value needed = call.needs();
                (needed == null
                                ? refusals
                                : reads.computeIfAbsent(asRead(needed), _ -> new ArrayList<>()))
                        .add(place);
            }
        }
    }

    /**
     * The key under which a read waits: nil stands for all values that a read may confuse with it,
     * such as 0 or an empty set.
     */
    private static Value asRead(Value value) {
        return Value.isEmpty(value) || value.equals(Value.of(0)) ? Value.NIL : value;
    }
}
