package dev.anachron.check.order.ambiguous.search;

import dev.anachron.check.NumberedSets;
import dev.anachron.history.Operation;

import java.util.LinkedHashMap;
import java.util.Map;

/** The contents of a set whose items clients only insert, remove and read. */
final class SetContents implements ObjectContents {
    private final Serialization goal;
    private final WorkBudget work;
    private final NumberedSets sets = new NumberedSets();

    /** By read, the number of its answer. */
    private final Map<Integer, Integer> answers = new LinkedHashMap<>();

    SetContents(Serialization goal, WorkBudget work) {
        this.goal = goal;
        this.work = work;
    }

    @Override
    public boolean allows(int held, int operation) {
        Operation next = goal.order().dependencies().operation(operation);
        return !(next.isRead() && next.ok() && goal.judges(operation))
                || held == answers.computeIfAbsent(operation, _ -> sets.of(next.value()));
    }

    @Override
    public int after(int held, int operation) {
        work.spend(sets.words(held));
        return sets.after(held, goal.order().dependencies().operation(operation).command());
    }
}
