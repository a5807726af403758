package dev.anachron.check.txn;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.LevelMap;

import java.util.Objects;
import java.util.OptionalInt;

/**
 * Finds the order of writes in a store that is right but for some transactions that read old snapshots. The others show
 * the order by their times, and it may allow a weaker level, with the old reads in their places.
 */
final class StaleReaders {
    /** So many of them are left out, one after the other. */
    private static final int MOST = 8;

    private static final Isolation STRICT =
            Objects.requireNonNull(Isolation.of("strict-serializable"));

    private final Transactions all;
    private final Versions known;
    private final LevelMap map;
    private final long budget;

    StaleReaders(Transactions all, Versions known, LevelMap map, long budget) {
        this.all = all;
        this.known = known;
        this.map = map;
        this.budget = budget;
    }

    /**
     * All versions in an order that is strictly serializable without some readers; empty if there is none.
     *
     * @param broken the proof that it is not with all of them
     */
    int[] chainWithout(Verdict broken) {
        Transactions left = all;
        Verdict verdict = broken;
        for (int i = 0; i < MOST; i++) {
            OptionalInt reader = verdict.evidence().stream()
                    .mapToInt(Evidence::operation)
                    .filter(this::onlyReads)
                    .max();
            if (verdict.status() != Status.INVALID || reader.isEmpty()) {
                return new int[0];
            }
            left = left.without(reader.getAsInt());
            Anomalies none = new Anomalies();
            Writers writers = new Writers(left);
            Versions versions = Versions.of(left, writers, none);
            Reads reads = new Reads(left, writers, versions, none);
            // No reader sees the words of this verdict, so its transactions need no numbers.
            OrderSearch search = new OrderSearch(
                    left,
                    writers,
                    reads,
                    versions,
                    new AnomalyText(left, writers, transaction -> 0),
                    map,
                    budget);
            verdict = search.find(STRICT);
            if (verdict == null) {
                int[] chain = search.arranged().chain();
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

    /** The readers that were left out may have shown some of the order, or that a write took effect. */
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
