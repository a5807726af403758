package dev.anachron.check.linearizability;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.ObjectKind;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Shrinks the search for the order of a text or list that clients only write, append to, delete and
 * read. If a state is not the beginning of any read's answer, no later read can return it, whatever
 * is appended. All such states become {@link #UNSEEN}, so the search need not distinguish the
 * orders that lead to them.
 */
final class Observed {
    /** Stands for all states that no read can return. No command writes this value. */
    static final Value UNSEEN = new Value.Siblings(List.of(Value.NIL, Value.NIL));

    private final boolean applies;
    /**
     * In order, so that a text which begins with a state directly follows it. Replicas that merge
     * give thousands.
     */
    private final NavigableSet<String> texts = new TreeSet<>();

    /** The lists that are not the beginning of another answer. */
    private final List<Value> longest = new ArrayList<>();

    private Observed(boolean applies) {
        this.applies = applies;
    }

    static Observed by(ObjectKind kind, List<Call> calls) {
        Class<?> valueType =
                kind instanceof ObjectKind.Text ? Value.Text.class : Value.Listing.class;
        Observed observed = new Observed(kind.appends()
                && calls.stream()
                        .map(Call::command)
                        .noneMatch(command -> command.conditional()
                                || (command instanceof Command.Write write
                                        && !valueType.isInstance(write.value()))));
        if (observed.applies) {
            for (Call call : calls) {
                if (call.command().readsOnly() && call.result() != null) {
                    observed.see(call.result());
                }
            }
        }
        return observed;
    }

    /** The state itself, or {@link #UNSEEN}. */
    Value asSeen(Value state) {
        if (!applies || Value.isEmpty(state)) {
            return state;
        }
        if (state instanceof Value.Text text) {
            String next = texts.ceiling(text.content());
            return next != null && next.startsWith(text.content()) ? state : UNSEEN;
        }
        for (Value seen : longest) {
            if (isPrefix(state, seen)) {
                return state;
            }
        }
        return UNSEEN;
    }

    private void see(Value value) {
        if (value instanceof Value.Text text) {
            texts.add(text.content());
            return;
        }
        for (Value seen : longest) {
            if (isPrefix(value, seen)) {
                return;
            }
        }
        longest.removeIf(seen -> isPrefix(seen, value));
        longest.add(value);
    }

    private static boolean isPrefix(Value first, Value fullValue) {
        return first instanceof Value.Listing list
                && fullValue instanceof Value.Listing longer
                && longer.values().size() >= list.values().size()
                && longer.values().subList(0, list.values().size()).equals(list.values());
    }
}
