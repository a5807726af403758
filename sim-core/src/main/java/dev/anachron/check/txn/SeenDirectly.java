package dev.anachron.check.txn;

import dev.anachron.check.txn.Isolation.Forbids;
import dev.anachron.check.txn.Isolation.Time;

import java.util.Arrays;

/**
 * Finds reads of transactions that had read from another writer of the same key, or followed it in
 * their session. It takes at most the product of the length and the square root of the length of a
 * history, as in "AWDIT" (Møldrup and Pavlogiannis 2025).
 */
final class SeenDirectly {
    private static final int NONE = -1;

    private final Transactions on;
    private final Writers writers;
    private final Reads reads;
    private final Isolation level;
    /** By key, the latest read of the present transaction. */
    private final int[] read;
    /** By read, the one before it of the same key in the same transaction. */
    private final int[] earlier;
    /** By transaction, the last one that saw it. */
    private final int[] seenBy;
    /** By transaction, the keys that it wrote, sorted; null if they were not needed. */
    private final int[][] written;

    SeenDirectly(Transactions on, Writers writers, Reads reads, Isolation level) {
        this.on = on;
        this.writers = writers;
        this.reads = reads;
        this.level = level;
        this.earlier = new int[on.operations()];
        this.read = new int[on.keys().size()];
        this.seenBy = new int[on.size()];
        this.written = new int[on.size()][];
        Arrays.fill(read, NONE);
        Arrays.fill(seenBy, NONE);
    }

    void into(Reads.Sink sink) {
        for (int reader = 0; reader < on.size(); reader++) {
            if (on.ok(reader)) {
                for (int i = on.first(reader); i < on.end(reader); i++) {
                    if (counts(i)) {
                        earlier[i] = read[on.key(i)];
                        read[on.key(i)] = i;
                    }
                }
                for (int i = on.first(reader); i < on.end(reader); i++) {
                    int seen = reads.source(i);
                    if (seen != Reads.NONE && seen != reader && seenBy[seen] != reader) {
                        seenBy[seen] = reader;
                        compare(seen, reader, i, sink);
                    }
                }
            }
        }
        if (level.time() == Time.SESSION) {
            sessions(sink);
            new Connections(on).lastWriters((writer, reader, i) -> {
                if (on.ok(reader) && counts(i)) {
                    sink.read(writer, reader, i);
                }
            });
        }
    }

    private boolean counts(int read) {
        return reads.saw(read) != Reads.NONE
                && (level.forbids() != Forbids.VANISHING || !on.byCondition(read));
    }

    /**
     * Finds the keys that one transaction wrote and the other read, in the shorter one.
     *
     * @param by the first read that saw the other transaction
     */
    private void compare(int seen, int reader, int by, Reads.Sink sink) {
        int after = level.forbids() == Forbids.VANISHING ? by : on.first(reader) - 1;
        if (on.end(seen) - on.first(seen) <= 4 * (on.end(reader) - on.first(reader))) {
            for (int i = on.first(seen); i < on.end(seen); i++) {
                int same = on.writes(i) ? read[on.key(i)] : NONE;
                while (same > after && same < on.end(reader)) {
                    sink.read(seen, reader, same);
                    same = earlier[same];
                }
            }
            return;
        }
        for (int i = after + 1; i < on.end(reader); i++) {
            if (counts(i) && Arrays.binarySearch(written(seen), on.key(i)) >= 0) {
                sink.read(seen, reader, i);
            }
        }
    }

    private int[] written(int transaction) {
        int[] known = written[transaction];
        if (known == null) {
            known = new int[on.end(transaction) - on.first(transaction)];
            for (int i = 0; i < known.length; i++) {
                int operation = on.first(transaction) + i;
                known[i] = on.writes(operation) ? on.key(operation) : NONE;
            }
            Arrays.sort(known);
            written[transaction] = known;
        }
        return known;
    }

    /** Of the writers before a read in its session, the last one is enough. */
    private void sessions(Reads.Sink sink) {
        int[] last = new int[on.keys().size()];
        Arrays.fill(last, NONE);
        Sessions sessions = new Sessions(on, writers);
        for (int transaction : sessions.order()) {
            if (!on.ok(transaction) || sessions.row(transaction) != on.session(transaction)) {
                continue;
            }
            for (int i = on.first(transaction); i < on.end(transaction); i++) {
                int before = last[on.key(i)];
                if (counts(i) && before != NONE && on.session(before) == on.session(transaction)) {
                    sink.read(before, transaction, i);
                }
            }
            for (int i = on.first(transaction); i < on.end(transaction); i++) {
                if (on.writes(i)) {
                    last[on.key(i)] = transaction;
                }
            }
        }
    }
}
