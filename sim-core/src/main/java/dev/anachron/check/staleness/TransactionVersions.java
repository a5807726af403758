package dev.anachron.check.staleness;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.observed.ObservedRead;
import dev.anachron.check.observed.ObservedStaleness;
import dev.anachron.check.txn.CommittedHistory;
import dev.anachron.check.txn.TransactionNames;
import dev.anachron.history.History;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the staleness of reads within transactions. A read misses the writes with greater
 * versions that were committed before its transaction began.
 */
final class TransactionVersions {
    private record Assignment(String key, Value value) {}

    private record Read(int transaction, Assignment seen) {}

    private final Map<String, Executions> byObject;
    private final Map<Assignment, Executions> byValue;
    private final Map<Read, Action> reads = new LinkedHashMap<>();
    private final Map<String, Operation> byName;

    /** The staleness of each read whose answer arrived. */
    static List<ReadStaleness> reads(Dossier run) {
        History committed = CommittedHistory.of(run);
        TransactionVersions versions = new TransactionVersions(committed);
        List<ReadStaleness> all = new ArrayList<>();
        for (ObservedRead least : ObservedStaleness.of(Dossier.ofClients(committed))) {
            Operation read = least.read();
            Operation transaction = run.history().operation(read.id());
            if (transaction.ok()) {
                ReadStaleness known = new ReadStaleness(
                        transaction.part(read.command(), read.outcome(), read.value()),
                        least.staleNanos(),
                        least.missed());
                all.add(known.including(versions.missedBy(read)));
            }
        }
        return all;
    }

    private TransactionVersions(History history) {
        byName = TransactionNames.of(history);
        List<Execution> writes = new ArrayList<>();
        for (Operation transaction : history.operations()) {
            if (transaction.ok() && transaction.value() instanceof Value.Actions done) {
                done.actions().forEach(action -> add(transaction, action, writes));
            }
        }
        writes.sort(Comparator.comparingInt(Execution::rank));
        byObject = Executions.by(write -> write.command().key(), writes);
        byValue = Executions.by(write -> assignment((Command.Write) write.command()), writes);
    }

    private static Assignment assignment(Command.Write write) {
        return new Assignment(write.key(), write.value());
    }

    /** Indexes a write or a read. Lists are skipped, since their items show what they lack. */
    private void add(Operation transaction, Action action, List<Execution> writes) {
        if (action.kind() == Action.Kind.WRITE) {
            Commit commit = new Commit(
                    new Version(0, action.version()),
                    transaction.returnedNanos(),
                    new Command.Write(action.key(), action.value()));
            writes.add(new Execution(
                    commit, transaction, transaction.returnedNanos(), (int) action.version()));
        } else if (!action.kind().writes() && !(action.value() instanceof Value.Listing)) {
            reads.merge(
                    new Read(transaction.id(), new Assignment(action.key(), action.value())),
                    action,
                    (left, right) -> left.version() >= right.version() ? left : right);
        }
    }

    /** The writes that a read missed. The read has the id and the times of its transaction. */
    private Missed missedBy(Operation read) {
        Assignment seen = new Assignment(read.command().key(), read.value());
        Action action = reads.get(new Read(read.id(), seen));
        Operation writer = action == null ? null : byName.get(TransactionNames.writer(action));
        if (action == null || writer == null) {
            return Missed.NOTHING; // the history alone shows what a read of the first value lacks
        }
        Execution named = new Execution(
                new Commit(
                        new Version(0, action.version()), writer.returnedNanos(), read.command()),
                writer,
                writer.returnedNanos(),
                (int) action.version());
        Execution equal = byValue.getOrDefault(seen, Executions.NONE).lastFor(read);
        Execution source = equal != null && equal.rank() > named.rank() ? equal : named;
        // A store that has lost writes gives their versions again, so real time comes first.
        return Missed.of(
                byObject.getOrDefault(seen.key(), Executions.NONE).between(source, read).stream()
                        .filter(write -> write.committedNanos()
                                > Math.max(named.beganNanos(), source.beganNanos()))
                        .map(Execution::commit)
                        .toList());
    }
}
