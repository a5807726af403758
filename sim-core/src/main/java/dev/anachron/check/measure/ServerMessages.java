package dev.anachron.check.measure;

import dev.anachron.base.NodeId;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Violation;
import dev.anachron.history.Operation;
import dev.anachron.subject.Family;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Maelstrom's {@code msgs-per-op} of servers (its net/checker.clj). Its runs end with their last
 * operation.
 */
public final class ServerMessages extends AbstractMeasure {
    public ServerMessages() {
        super(
                "server-messages-per-operation",
                Family.NONE,
                MeasureWording.amount("server messages per operation"),
                "How many messages nodes and services sent to each other until the last operation ended, for each invoked operation.");
    }

    @Override
    public double measure(Dossier run) {
        List<Operation> operations =
                run.history().operations().stream().filter(OkFraction::counts).toList();
        if (operations.isEmpty()) {
            return Double.NaN;
        }
        Set<NodeId> clients = new TreeSet<>();
        run.history().operations().forEach(operation -> clients.add(operation.client()));
        long endNanos =
                operations.stream().mapToLong(Operation::returnedNanos).max().orElseThrow();
        long sent = run.trace()
                .of(Sent.class)
                .takeWhile(message -> message.atNanos() <= endNanos)
                .filter(message ->
                        !clients.contains(message.from()) && !clients.contains(message.to()))
                .count();
        return (sent + run.trace().aftermath().localMessages()) / (double) operations.size();
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return Violation.Plain.MESSAGES;
    }
}
