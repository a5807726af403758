package dev.anachron.check;

import dev.anachron.base.Version;
import dev.anachron.history.History;
import dev.anachron.history.Operation;

/**
 * Removes from a history what only a simulated store tells its clients: versions and positions.
 * Transactions keep their writers, which real rows hold, too.
 */
public final class ClientView {
    private ClientView() {}

    public static History of(History history) {
        History.Circumstances known = history.circumstances();
        return new History(
                history.operations().stream().map(ClientView::stripped).toList(),
                new History.Circumstances(false, known.lastFaultNanos(), known.finalReadsNanos()));
    }

    private static Operation stripped(Operation operation) {
        return new Operation(
                operation.id(),
                operation.client(),
                operation.process(),
                operation.command(),
                operation.invokedNanos(),
                operation.returnedNanos(),
                operation.outcome(),
                operation.value(),
                Version.NONE,
                Version.NONE,
                operation.servedBy());
    }
}
