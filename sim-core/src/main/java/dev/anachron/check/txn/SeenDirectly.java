package dev.anachron.check.txn;

import dev.anachron.check.txn.Isolation.Forbids;
import dev.anachron.check.txn.Isolation.Time;

import java.util.Arrays;

/**
 * Reports to {@link CommitOrder} each read of a key whose transaction had directly seen some writer
 * of that key: it read from that writer, or followed it in its session. It takes time n√n for a
 * history of length n, as in "AWDIT" (Møldrup and Pavlogiannis 2025).
 */
final class SeenDirectly {
    private static final int NONE = -1;

    private final Transactions txns;
    private final ValueWriters writers;
    private final ReadSources reads;
    private final Isolation level;
    /** By key, the latest read of the present transaction. */
    private final int[] read;
    /** By read, the one before it of the same key in the same transaction. */
    private final int[] previousRead;
    /** By transaction, the last one that saw it. */
    private final int[] seenBy;
    /** By transaction, the keys that it wrote, sorted; null if they were not needed. */
    private final int[][] written;

    SeenDirectly(Transactions txns, ValueWriters writers, ReadSources reads, Isolation level) {
        this.txns = txns;
        this.writers = writers;
        this.reads = reads;
        this.level = level;
        this.previousRead = new int[txns.operations()];
        this.read = new int[txns.keys().size()];
        this.seenBy = new int[txns.size()];
        this.written = new int[txns.size()][];
        Arrays.fill(read, NONE);
        Arrays.fill(seenBy, NONE);
    }

    void into(ReadSources.Sink sink) {
        for (int reader = 0; reader < txns.size(); reader++) {
            if (txns.ok(reader)) {
                for (int i = txns.first(reader); i < txns.end(reader); i++) {
                    if (counts(i)) {
                        previousRead[i] = read[txns.key(i)];
                        read[txns.key(i)] = i;
                    }
                }
                for (int i = txns.first(reader); i < txns.end(reader); i++) {
                    int seen = reads.source(i);
                    if (seen != ReadSources.NONE && seen != reader && seenBy[seen] != reader) {
                        seenBy[seen] = reader;
                        compare(seen, reader, i, sink);
                    }
                }
            }
        }
        if (level.time() == Time.SESSION) {
            sessions(sink);
            new Connections(txns).lastWriters((writer, reader, i) -> {
                if (txns.ok(reader) && counts(i)) {
                    sink.read(writer, reader, i);
                }
            });
        }
    }

    private boolean counts(int read) {
        return reads.saw(read) != ReadSources.NONE
                && (level.forbids() != Forbids.VANISHING || !txns.byCondition(read));
    }

    /**
     * Finds the keys that one transaction wrote and the other read, in the shorter one.
     *
     * @param firstRead the first read that saw the other transaction
     */
    private void compare(int seen, int reader, int firstRead, ReadSources.Sink sink) {
        int after = level.forbids() == Forbids.VANISHING ? firstRead : txns.first(reader) - 1;
        if (txns.end(seen) - txns.first(seen) <= 4 * (txns.end(reader) - txns.first(reader))) {
            for (int i = txns.first(seen); i < txns.end(seen); i++) {
                int same = txns.writes(i) ? read[txns.key(i)] : NONE;
                while (same > after && same < txns.end(reader)) {
                    sink.read(seen, reader, same);
                    same = previousRead[same];
                }
            }
            return;
        }
        for (int i = after + 1; i < txns.end(reader); i++) {
            if (counts(i) && Arrays.binarySearch(written(seen), txns.key(i)) >= 0) {
                sink.read(seen, reader, i);
            }
        }
    }

    private int[] written(int transaction) {
        int[] known = written[transaction];
        if (known == null) {
            known = new int[txns.end(transaction) - txns.first(transaction)];
            for (int i = 0; i < known.length; i++) {
                int operation = txns.first(transaction) + i;
                known[i] = txns.writes(operation) ? txns.key(operation) : NONE;
            }
            Arrays.sort(known);
            written[transaction] = known;
        }
        return known;
    }

    /** Of the writers before a read in its session, the last one is enough. */
    private void sessions(ReadSources.Sink sink) {
        int[] last = new int[txns.keys().size()];
        Arrays.fill(last, NONE);
        SessionRows sessions = new SessionRows(txns, writers);
        for (int transaction : sessions.order()) {
            if (!txns.ok(transaction) || sessions.row(transaction) != txns.session(transaction)) {
                continue;
            }
            for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
                int before = last[txns.key(i)];
                if (counts(i)
                        && before != NONE
                        && txns.session(before) == txns.session(transaction)) {
                    sink.read(before, transaction, i);
                }
            }
            for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
                if (txns.writes(i)) {
                    last[txns.key(i)] = transaction;
                }
            }
        }
    }
}
