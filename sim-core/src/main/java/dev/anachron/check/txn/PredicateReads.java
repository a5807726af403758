package dev.anachron.check.txn;

import dev.anachron.base.Action;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Turns each read by a condition (a "look", such as for all keys with a prefix) into reads of the
 * objects that it found and of those that it missed.
 */
public final class PredicateReads {
    private final SortedSet<String> keys;
    /** The number of answers to one read by a condition: each node answers for its own objects. */
    private final int answersPerLook;

    /**
     * Prepares for the transactions of a run.
     *
     * @param keys all objects that any transaction wrote
     */
    public PredicateReads(List<Operation> operations, SortedSet<String> keys) {
        this.keys = keys;
        this.answersPerLook = operations.stream()
                .mapToInt(PredicateReads::answersAtMost)
                .min()
                .orElse(1);
    }

    private static int answersAtMost(Operation operation) {
        List<Action> actions = TransactionContents.actions(operation);
        long answers = actions.stream().filter(PredicateReads::isLook).count();
        if (answers == 0) {
            return Integer.MAX_VALUE;
        }
        long sum = sum(actions);
        long looks = TransactionContents.statements(operation).stream()
                .takeWhile(statement ->
                        !(statement instanceof Statement.OnlyIf only) || only.allows(sum))
                .filter(Statement.ReadAll.class::isInstance)
                .count();
        return looks == 0 ? Integer.MAX_VALUE : (int) ((answers + looks - 1) / looks);
    }

    /**
     * The sum of the numbers that a transaction had read or written in the end. It tells which
     * {@code only if} stopped it.
     */
    private static long sum(List<Action> actions) {
        Map<String, Long> numbers = new TreeMap<>();
        for (Action action : actions) {
            if (!isLook(action)
                    && action.kind() != Action.Kind.APPEND
                    && action.value() instanceof Value.Int number) {
                numbers.put(action.key(), number.number());
            }
        }
        return numbers.values().stream().mapToLong(number -> number).sum();
    }

    private static boolean isLook(Action action) {
        return action.kind() == Action.Kind.LOOKED;
    }

    /** The actions on single objects. An object that a condition missed is found with no value. */
    public List<Action> onObjects(List<Action> actions) {
        List<Action> all = new ArrayList<>();
        int next = 0;
        while (next < actions.size()) {
            if (isLook(actions.get(next))) {
                next = addLook(actions, next, all);
            } else {
                all.add(actions.get(next++));
            }
        }
        return all;
    }

    /** Adds the read by a condition that begins at a place, and returns the place after it. */
    private int addLook(List<Action> actions, int from, List<Action> all) {
        String target = actions.get(from).key();
        String prefix = target.substring(0, target.length() - 1);
        List<Action> found = new ArrayList<>();
        SortedSet<String> missed = new TreeSet<>(keys.subSet(prefix, prefix + Character.MAX_VALUE));
        int next = from;
        for (int answered = 0; next < actions.size(); next++) {
            Action action = actions.get(next);
            if (action.kind() == Action.Kind.FOUND) {
                found.add(action);
                missed.remove(action.key());
            } else if (isLook(action) && action.key().equals(target) && answered < answersPerLook) {
                answered++;
            } else {
                break;
            }
        }
        missed.forEach(key -> all.add(new Action(Action.Kind.FOUND, key, Value.NIL, 0, "")));
        all.addAll(found);
        return next;
    }
}
