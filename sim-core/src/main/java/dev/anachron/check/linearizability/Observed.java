package dev.anachron.check.linearizability;

import dev.anachron.base.Command;
import dev.anachron.base.Value;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The values that were read of a text or a list that clients only write, append to, delete and
 * read. If a state is not the beginning of any answer, no later read can return it, whatever is
 * appended. All such states are treated as one, and the search need not distinguish the orders that
 * lead to them.
 */
final class Observed {
    /** Stands for all states that no read can return. No command writes this value. */
    static final Value UNSEEN = new Value.Siblings(List.of(Value.NIL, Value.NIL));

    private final boolean matters;
    /** The answers that are not the beginning of another answer. */
    private final List<Value> longest = new ArrayList<>();

    private Observed(boolean matters) {
        this.matters = matters;
    }

    static Observed by(List<Call> calls) {
        Observed observed = new Observed(
                grows(calls) && (all(calls, Observed::ofTexts) || all(calls, Observed::ofLists)));
        if (observed.matters) {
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
        if (!matters || Value.isEmpty(state)) {
            return state;
        }
        for (Value seen : longest) {
            if (begins(state, seen)) {
                return state;
            }
        }
        return UNSEEN;
    }

    private void see(Value value) {
        for (Value seen : longest) {
            if (begins(value, seen)) {
                return;
            }
        }
        longest.removeIf(seen -> begins(seen, value));
        longest.add(value);
    }

    private static boolean begins(Value first, Value whole) {
        if (first instanceof Value.Text text) {
            return whole instanceof Value.Text longer
                    && longer.content().startsWith(text.content());
        }
        return first instanceof Value.Listing list
                && whole instanceof Value.Listing longer
                && longer.values().size() >= list.values().size()
                && longer.values().subList(0, list.values().size()).equals(list.values());
    }

    private static boolean grows(List<Call> calls) {
        return calls.stream().anyMatch(call -> call.command() instanceof Command.Append);
    }

    private static boolean all(List<Call> calls, Predicate<Command> kind) {
        return calls.stream()
                .map(Call::command)
                .allMatch(command -> command.readsOnly()
                        || command instanceof Command.Delete
                        || kind.test(command));
    }

    private static boolean ofTexts(Command command) {
        return command instanceof Command.Append append
                ? append.item() instanceof Value.Text
                : command instanceof Command.Write write && write.value() instanceof Value.Text;
    }

    private static boolean ofLists(Command command) {
        return command instanceof Command.Append append
                ? !(append.item() instanceof Value.Text)
                : command instanceof Command.Write write && write.value() instanceof Value.Listing;
    }
}
