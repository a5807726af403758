package dev.anachron.check.observed;

import dev.anachron.history.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a read certainly lacks of the changes that were acknowledged before it began.
 *
 * @param read an operation, or a statement of a transaction with that transaction's number and
 *     times
 * @param first the missed change that was acknowledged first; null if it missed none
 * @param missed how many changes it missed at least
 */
public record ObservedRead(Operation read, @Nullable Operation first, int missed) {

    static ObservedRead of(Operation read, List<Operation> missed) {
        Operation first = null;
        for (Operation change : missed) {
            first = first == null || change.returnedNanos() < first.returnedNanos()
                    ? change
                    : first;
        }
        return new ObservedRead(read, first, missed.size());
    }

    public long staleNanos() {
        return first == null ? 0 : read.invokedNanos() - first.returnedNanos();
    }
}
