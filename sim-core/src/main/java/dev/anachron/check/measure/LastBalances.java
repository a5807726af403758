package dev.anachron.check.measure;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Operations;
import dev.anachron.check.txn.Recorded;
import dev.anachron.check.txn.TransactionNames;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Estimates the missing money from the balances that clients saw, for a protocol that does not
 * state its final state.
 */
final class LastBalances {
    private LastBalances() {}

    static double missing(Dossier run) {
        Map<String, Action> first = new TreeMap<>();
        Map<String, Action> last = new TreeMap<>();
        SortedSet<String> seen = new TreeSet<>();
        for (Operation operation : run.history().operations()) {
            if (operation.value() instanceof Value.Actions done) {
                for (Action action : done.actions()) {
                    first.merge(
                            action.key(),
                            action,
                            (left, right) -> left.version() <= right.version() ? left : right);
                    last.merge(
                            action.key(),
                            action,
                            (left, right) -> left.version() <= right.version() ? right : left);
                    seen.add(writeName(TransactionNames.writer(action), action.key()));
                }
            }
        }
        return sum(first) - sum(last) - unseenHalves(run, last, seen);
    }

    /**
     * The money that transfers without an answer moved to or from accounts whose last known balance
     * does not include it. A transfer took effect if it committed, or if another transaction saw
     * one of its writes.
     *
     * @param seen the writes that some transaction saw
     */
    private static long unseenHalves(
            Dossier run, Map<String, Action> last, SortedSet<String> seen) {
        Map<String, Integer> commitOrder = new LinkedHashMap<>();
        Recorded.committed(run.trace()).forEach(name -> commitOrder.put(name, commitOrder.size()));
        long moved = 0;
        for (var named : TransactionNames.of(run.history()).entrySet()) {
            String name = named.getKey();
            if (named.getValue().outcome() == Outcome.INFO
                    && named.getValue().command() instanceof Command.Transaction transfer) {
                boolean committed = commitOrder.containsKey(name);
                int place = commitOrder.getOrDefault(name, Integer.MAX_VALUE);
                last.forEach((key, balance) -> {
                    if (commitOrder.getOrDefault(TransactionNames.writer(balance), -1) > place) {
                        // The balance was computed later, so it includes this write.
                        seen.add(writeName(name, key));
                    }
                });
                moved += unseenHalf(name, transfer, seen, committed);
            }
        }
        return moved;
    }

    private static long unseenHalf(
            String name, Command.Transaction transfer, SortedSet<String> seen, boolean committed) {
        long unseen = 0;
        boolean tookEffect = committed;
        for (Statement statement : transfer.statements()) {
            boolean isSeen = seen.contains(writeName(name, statement.about().orElse("")));
            tookEffect |= isSeen;
            unseen += isSeen ? 0 : moved(statement);
        }
        return tookEffect ? unseen : 0;
    }

    private static String writeName(String transaction, String key) {
        return transaction + " " + key;
    }

    private static long moved(Statement statement) {
        if (statement instanceof Statement.Change change) {
            return change.by();
        }
        return statement instanceof Statement.Add addition ? addition.by() : 0;
    }

    private static double sum(Map<String, Action> balances) {
        return balances.values().stream()
                .mapToLong(action -> Operations.number(action.value()))
                .sum();
    }
}
