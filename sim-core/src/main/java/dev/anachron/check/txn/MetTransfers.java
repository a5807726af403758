package dev.anachron.check.txn;

import dev.anachron.base.Action;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Explains a wrong total of a bank by the transfers behind it: a lost update, or a transfer that
 * the read saw only in part.
 */
final class MetTransfers {
    private final History history;
    private final TransactionNumbers numbers;
    private final String reason;
    private final Evidence wrongRead;

    /**
     * Prepares the explanation of a wrong total.
     *
     * @param reason what is wrong with it
     * @param wrongRead the read that shows it
     */
    MetTransfers(Dossier run, String reason, Evidence wrongRead) {
        this.history = run.history();
        this.numbers = TransactionNumbers.of(run);
        this.reason = reason;
        this.wrongRead = wrongRead;
    }

    /**
     * A verdict on two transfers, one of which lost its effect; otherwise on one that the read saw
     * only in part.
     */
    Optional<Verdict> explained() {
        return lostUpdate().or(this::partialTransfer);
    }

    /**
     * Finds two transfers that read the same version of a balance and both overwrote it, so that
     * the first write is lost.
     */
    private Optional<Verdict> lostUpdate() {
        Map<String, Operation> updates = new TreeMap<>();
        for (Operation operation : history.operations()) {
            if (!operation.ok() || operation.returnedNanos() > wrongRead.atNanos()) {
                continue;
            }
            for (Action write : TransactionContents.actions(operation)) {
                Action read = write.kind().writes() ? readBefore(write, operation) : null;
                if (read != null) {
                    String balance = read.key() + " " + read.version();
                    Operation other = updates.putIfAbsent(balance, operation);
                    if (other != null && other.id() != operation.id()) {
                        return Optional.of(lostUpdate(other, operation, read));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** The read from which a write was computed; null if there was none. */
    private static @Nullable Action readBefore(Action write, Operation operation) {
        Action last = null;
        for (Action action : TransactionContents.actions(operation)) {
            if (action.equals(write)) {
                return last;
            }
            last = action.key().equals(write.key()) ? action : last;
        }
        return last;
    }

    private Verdict lostUpdate(Operation earlier, Operation later, Action read) {
        Action byEarlier = written(earlier, read.key());
        Action byLater = written(later, read.key());
        boolean inOrder = byEarlier.version() <= byLater.version();
        Operation first = inOrder ? earlier : later;
        Operation second = inOrder ? later : earlier;
        return Verdict.invalid(
                reason + " " + name(first.id()) + " and " + name(second.id()) + " both read "
                        + text(read) + ", and " + name(second.id()) + "'s write of "
                        + text(inOrder ? byLater : byEarlier) + " replaced " + name(first.id())
                        + "'s of "
                        + text(inOrder ? byEarlier : byLater) + ".",
                List.of(evidence(first), evidence(second), wrongRead));
    }

    /** Finds a transfer of which the read saw one write and missed the other. */
    private Optional<Verdict> partialTransfer() {
        Map<String, Long> seen = new TreeMap<>();
        TransactionContents.actions(history.operation(wrongRead.operation()))
                .forEach(read -> seen.put(read.key(), read.version()));
        for (Operation operation : history.operations()) {
            Action shown = null;
            Action missing = null;
            for (Action write : TransactionContents.actions(operation)) {
                if (write.kind().writes() && seen.containsKey(write.key())) {
                    boolean visible = seen.get(write.key()) >= write.version();
                    shown = visible ? write : shown;
                    missing = visible ? missing : write;
                }
            }
            if (shown != null && missing != null) {
                String writer = name(operation.id());
                return Optional.of(Verdict.invalid(
                        reason + " " + name(wrongRead.operation()) + " read all accounts"
                                + (operation.precedes(history.operation(wrongRead.operation()))
                                        ? ""
                                        : " while " + writer + " committed")
                                + ": it saw " + writer + "'s write of "
                                + text(shown) + " and missed that of " + text(missing) + ".",
                        List.of(evidence(operation), wrongRead)));
            }
        }
        return Optional.empty();
    }

    private static Action written(Operation operation, String key) {
        return TransactionContents.actions(operation).stream()
                .filter(action -> action.kind().writes() && action.key().equals(key))
                .findFirst()
                .orElseThrow();
    }

    private static String text(Action action) {
        return action.key() + "=" + action.value().text();
    }

    private String name(int operation) {
        return "T" + numbers.of(operation);
    }

    private Evidence evidence(Operation operation) {
        return new Evidence(
                operation.id(),
                operation.invokedNanos(),
                name(operation.id()) + ", " + operation.client().owner() + ": "
                        + operation.value().text());
    }
}
