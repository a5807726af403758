package dev.anachron.check.measure;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Statement;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.requests.ClientDeadline;
import dev.anachron.history.Operation;
import dev.anachron.subject.Family;

/** The longest {@linkplain ClientDeadline deadline} of any request. */
public final class Deadline extends AbstractMeasure {
    public Deadline() {
        super(
                "deadline",
                "ms",
                Family.NONE,
                MeasureWording.amount("deadline"),
                "The longest deadline of any request. A request that misses its deadline begins an outage.");
    }

    @Override
    public double measure(Dossier run) {
        return run.history().operations().stream()
                .mapToDouble(
                        operation -> SimTime.toMillis(ClientDeadline.nanos(operation, run.load())))
                .max()
                .orElse(Double.NaN);
    }

    /**
     * Whether an operation failed, or waited for the deadline beside the pauses that a transaction
     * asks for.
     */
    public static boolean isMissed(Operation operation, Dossier run) {
        if (!operation.ok() && operation.returnedNanos() != SimTime.NEVER) {
            return true;
        }
        long nanos = operation.ok()
                ? operation.latencyNanos()
                : run.endNanos() - operation.invokedNanos();
        if (operation.command() instanceof Command.Transaction transaction) {
            for (Statement statement : transaction.statements()) {
                nanos -= statement instanceof Statement.Wait wait ? wait.nanos() : 0;
            }
        }
        return nanos >= ClientDeadline.nanos(operation, run.load());
    }
}
