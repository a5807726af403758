package dev.anachron.check.order.verdict;

import dev.anachron.check.Verdict;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;

import org.jspecify.annotations.Nullable;

/**
 * Finds a read from the future: one that returned a change which its own client asked for only
 * after that read.
 */
public final class LaterChanges {
    private LaterChanges() {}

    /** The verdict on a read that shows a later change of its own client; null if there is none. */
    public static @Nullable Verdict seen(Dependencies deps) {
        for (int read = 0; read < deps.size(); read++) {
            // The version of a counter, a list or a set names a change, but its answer need not
            // show it.
            if (deps.operation(read).isRead()
                    && deps.isRegister(deps.object(read))
                    && isLater(deps, deps.source(read), read)) {
                return broken(deps, deps.source(read), read);
            }
            for (int change : deps.shown(read)) {
                if (isLater(deps, change, read)) {
                    return broken(deps, change, read);
                }
            }
        }
        return null;
    }

    public static boolean isLater(Dependencies deps, int change, int read) {
        return change > read && deps.operation(read).precedesInSession(deps.operation(change));
    }

    private static Verdict broken(Dependencies deps, int change, int read) {
        Operation later = deps.operation(change);
        Operation early = deps.operation(read);
        OperationWords words = deps.history().words();
        return Verdict.invalid(
                words.text(early) + " at "
                        + words.moment(early.invokedNanos(), later.returnedNanos()) + ", before "
                        + words.text(later) + " at "
                        + words.moment(later.returnedNanos(), early.invokedNanos()) + ".",
                Witness.evidence(deps, new int[] {change, read}));
    }
}
