package dev.anachron.export;

import dev.anachron.check.Dossier;
import dev.anachron.check.txn.Attempt;
import dev.anachron.check.txn.MicroOperation;
import dev.anachron.check.txn.Recorded;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.result.Content;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * As {@link PlumeText}, for transactions. Plume needs unique values, so the id of a write
 * replaces its value. A read of a list has its last item.
 */
final class TransactionsPlume {
    private static final int ABORTED = -1;

    private TransactionsPlume() {}

    static Content of(Run run) {
        List<Attempt> attempts = new ArrayList<>(
                Recorded.of(new Dossier(run.history(), run.trace())).attempts());
        SortedMap<String, Integer> keys = new TreeMap<>();
        attempts.forEach(attempt -> attempt.micros().forEach(micro -> keys.put(micro.key(), 0)));
        int number = 0;
        for (var key : keys.entrySet()) {
            key.setValue(number++);
        }
        attempts.sort(Comparator.comparing(
                Attempt::operation,
                Comparator.comparingInt(Operation::process).thenComparingInt(Operation::id)));
        SortedMap<Integer, Integer> sessions = new TreeMap<>();
        List<String> lines = new ArrayList<>();
        for (Attempt attempt : attempts) {
            Operation operation = attempt.operation();
            int session = sessions.computeIfAbsent(operation.process(), process -> sessions.size());
            boolean aborted = attempt.outcome() == Outcome.FAIL;
            if (aborted || attempt.tookEffect()) {
                for (MicroOperation micro : attempt.micros()) {
                    lines.add(line(micro, keys, session, aborted ? ABORTED : operation.id()));
                }
            }
        }
        return Content.lines(out -> {
            for (String line : lines) {
                out.append(line).append('\n');
            }
        });
    }

    private static String line(
            MicroOperation micro, SortedMap<String, Integer> keys, int session, int transaction) {
        return (micro.kind().writes() ? "w(" : "r(") + keys.get(micro.key()) + "," + value(micro)
                + "," + session + "," + transaction + ")";
    }

    /** The number of a value; 0 for the initial one. */
    private static long value(MicroOperation micro) {
        int size = micro.writes().size();
        return size == 0 ? 0 : micro.writes().get(size - 1).id();
    }
}
