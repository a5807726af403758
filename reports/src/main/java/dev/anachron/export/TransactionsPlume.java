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

/**
 * Writes transactions in the format of {@link PlumeText}. A write's id replaces its value, which
 * must be unique. A read of a list gives its last item.
 */
final class TransactionsPlume {

    private TransactionsPlume() {}

    static Content of(Run run) {
        List<Attempt> attempts = new ArrayList<>(
                Recorded.of(new Dossier(run.history(), run.trace())).attempts());
        PlumeLines lines = new PlumeLines(
                Ranks.among(attempts.stream()
                        .flatMap(attempt -> attempt.micros().stream())
                        .map(MicroOperation::key)),
                Ranks.among(attempts.stream().map(Attempt::operation).map(Operation::process)));
        attempts.sort(Comparator.comparing(
                Attempt::operation,
                Comparator.comparingInt(Operation::process).thenComparingInt(Operation::id)));
        return Content.lines(out -> {
            for (Attempt attempt : attempts) {
                boolean aborted = attempt.outcome() == Outcome.FAIL;
                if (aborted || attempt.tookEffect()) {
                    for (MicroOperation micro : attempt.micros()) {
                        boolean writes = micro.kind().writes();
                        out.append(lines.line(
                                attempt.operation(), aborted, writes, micro.key(), value(micro)));
                    }
                }
            }
        });
    }

    /** The number of a value; 0 for the initial one. */
    private static long value(MicroOperation micro) {
        return micro.writes().isEmpty() ? 0 : micro.writes().getLast().id();
    }
}
