package dev.anachron.check.txn;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds an order of writes for a store whose only fault is that some read-only transactions saw old
 * snapshots. It leaves those readers out until the rest is strictly serializable. That order may
 * satisfy a weaker level for the whole history.
 */
final class StaleReaders {
    /** At most this many readers are left out, one after the other. */
    private static final int MAX_LEFT_OUT = 8;

    /**
     * The result of a search for a strictly serializable order.
     *
     * @param violation why none was found; null if {@code order} is one
     */
    record Strict(@Nullable Verdict violation, VersionChain order) {}

    private final Transactions all;
    private final VersionChain known;
    private final Function<Transactions, Strict> search;

    StaleReaders(Transactions all, VersionChain known, Function<Transactions, Strict> search) {
        this.all = all;
        this.known = known;
        this.search = search;
    }

    /**
     * All versions in an order that is strictly serializable without some readers; empty if there
     * is none.
     *
     * @param broken the verdict that the whole history is not strictly serializable
     */
    int[] chainWithout(Verdict broken) {
        Transactions remaining = all;
        Verdict verdict = broken;
        for (int i = 0; i < MAX_LEFT_OUT; i++) {
            OptionalInt reader = verdict.evidence().stream()
                    .mapToInt(Evidence::operation)
                    .filter(this::onlyReads)
                    .max();
            if (verdict.status() != Status.INVALID || reader.isEmpty()) {
                return new int[0];
            }
            remaining = remaining.without(reader.getAsInt());
            Strict found = search.apply(remaining);
            verdict = found.violation();
            if (verdict == null) {
                int[] chain = found.order().chain();
                return keepsWhatIsKnown(chain) ? chain : new int[0];
            }
        }
        return new int[0];
    }

    private boolean onlyReads(int transaction) {
        for (int i = all.first(transaction); i < all.end(transaction); i++) {
            if (all.writes(i)) {
                return false;
            }
        }
        return all.ok(transaction);
    }

    /**
     * Whether an order agrees with what the whole history shows, including the readers that were
     * left out.
     */
    private boolean keepsWhatIsKnown(int[] chain) {
        if (chain.length != known.chain().length) {
            return false;
        }
        for (int key = 0; key < known.keys(); key++) {
            for (int place = known.begin(key); place < known.loose(key); place++) {
                if (place < known.end(key) && chain[place] != known.chain()[place]) {
                    return false;
                }
            }
        }
        return true;
    }
}
