package dev.anachron.search.explore;

import dev.anachron.check.invariant.Guard;
import dev.anachron.check.invariant.Guard.Breach;
import dev.anachron.trace.TraceEvent.Insight;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the safety promises for the state search. It feeds each step's facts to a {@link Guard},
 * and caches the outcome as a {@link Memory}.
 */
final class Promises {
    private final Archive archive;
    private final Map<Long, Memory> known = new HashMap<>();
    private boolean tested;

    Promises(Archive archive) {
        this.archive = archive;
    }

    /** Whether an event occurred that a promise is about: a node led, or a value was proposed. */
    boolean tested() {
        return tested;
    }

    Memory nothing() {
        return new Memory(0, null, archive.notes(List.of()), null);
    }

    /** The memory after these facts, which names the broken promise if there is one. */
    Memory after(Memory before, Notes notes) {
        if (notes.events().isEmpty()) {
            return before;
        }
        Memory next = before.next.get(notes.number());
        if (next == null) {
            next = compute(before, notes);
            before.next.put(notes.number(), next);
        }
        return next;
    }

    private Memory compute(Memory before, Notes notes) {
        Deque<Notes> all = new ArrayDeque<>();
        for (Memory at = before; at != null; at = at.before) {
            all.push(at.notes);
        }
        Guard guard = new Guard();
        all.forEach(earlier -> feed(guard, earlier));
        Breach breach = feed(guard, notes);
        if (breach != null) {
            return new Memory(0, before, notes, breach);
        }
        long code = archive.codeOf(guard);
        return known.computeIfAbsent(code, _ -> new Memory(code, before, notes, null));
    }

    private @Nullable Breach feed(Guard guard, Notes notes) {
        Breach first = null;
        for (Insight event : notes.events()) {
            tested |= Guard.concerns(event);
            Breach breach = guard.see(event);
            first = first == null ? breach : first;
        }
        return first;
    }
}
