package dev.anachron.check.txn;

import java.util.Arrays;

/**
 * Gives {@link OrderSearch} its first guess at the order of writes that reads do not show: the
 * order in which they had visibly taken effect.
 */
final class FirstSeen {
    private FirstSeen() {}

    /**
     * Sorts versions by the moment at which their writer had taken effect, since the values of a
     * register follow each other in this way. If all operations on a value overlap, it may also
     * come earlier. It must do so if another value is read before and after it (Gibbons and Korach
     * 1997).
     */
    static int[] chain(
            Transactions txns, ValueWriters writers, ReadSources reads, VersionChain known) {
        Span span = Span.of(txns, reads);
        int[] firstReturn = new int[txns.operations()];
        int[] lastCall = new int[txns.operations()];
        Arrays.fill(firstReturn, Transactions.NEVER);
        for (int transaction = 0; transaction < txns.size(); transaction++) {
            for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
                int write = txns.writes(i) ? i : reads.saw(i);
                if (write >= 0) {
                    firstReturn[write] = span.latest(writers.owner(write));
                    lastCall[write] = Math.max(lastCall[write], txns.call(transaction));
                }
            }
        }
        int[] chain = known.chain().clone();
        for (int key = 0; key < known.keys(); key++) {
            if (known.end(key) - known.loose(key) > 1) {
                sort(chain, known.loose(key), known.end(key), firstReturn, lastCall);
            }
        }
        return chain;
    }

    /**
     * Sorts one key's versions. A span packs two moments into a long: a value's first return (upper
     * half) and its last call.
     */
    private static void sort(int[] chain, int from, int to, int[] firstReturn, int[] lastCall) {
        long[] spans = new long[to - from];
        int count = 0;
        for (int i = from; i < to; i++) {
            if (firstReturn[chain[i]] < lastCall[chain[i]]) {
                spans[count++] = (long) firstReturn[chain[i]] << 32 | lastCall[chain[i]];
            }
        }
        Arrays.sort(spans, 0, count);
        for (int i = 0; i + 1 < count; i++) {
            long next = spans[i + 1] >>> 32;
            if ((int) spans[i] > next) { // a later value had been seen: the last read was stale
                spans[i] = spans[i] >>> 32 << 32;
            }
        }
        long[] sorted = new long[to - from];
        for (int i = from; i < to; i++) {
            int write = chain[i];
            // Moments are doubled, so that an odd one lies just before the start of a span.
            long at = 2L * firstReturn[write];
            if (firstReturn[write] >= lastCall[write]) {
                int span =
                        -Arrays.binarySearch(spans, 0, count, (long) firstReturn[write] << 32) - 2;
                if (span >= 0 && (int) spans[span] > firstReturn[write]) {
                    at = 2 * (spans[span] >>> 32) - 1;
                }
            }
            sorted[i - from] = at << 31 | write;
        }
        Arrays.sort(sorted);
        for (int i = from; i < to; i++) {
            chain[i] = (int) (sorted[i - from] & Integer.MAX_VALUE);
        }
    }
}
