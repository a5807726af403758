package dev.anachron.check.txn;

import java.util.Arrays;

/**
 * When each transaction can have taken effect: between its call and its return, after those that it
 * read from, and before those that read from it.
 */
final class Span {
    private final int[] earliest;
    private final int[] latest;

    private Span(int size) {
        this.earliest = new int[size];
        this.latest = new int[size];
    }

    static Span of(Transactions txns, ReadSources reads) {
        Span span = new Span(txns.size());
        Arrays.setAll(span.earliest, txns::call);
        Arrays.setAll(span.latest, txns::returned);
        for (int reader = txns.size() - 1; reader >= 0; reader--) {
            for (int i = txns.first(reader); txns.ok(reader) && i < txns.end(reader); i++) {
                if (reads.saw(i) >= 0) {
                    int writer = reads.source(i);
                    span.latest[writer] = Math.min(span.latest[writer], span.latest[reader]);
                }
            }
        }
        for (int reader = 0; reader < txns.size(); reader++) {
            for (int i = txns.first(reader); txns.ok(reader) && i < txns.end(reader); i++) {
                if (reads.saw(i) >= 0) {
                    int writer = reads.source(i);
                    span.earliest[reader] = Math.max(span.earliest[reader], span.earliest[writer]);
                }
            }
        }
        return span;
    }

    /** The place among all calls and returns after which a transaction took effect. */
    int earliest(int transaction) {
        return earliest[transaction];
    }

    /**
     * The place by which a transaction had taken effect; {@link Transactions#NEVER} if nothing
     * shows one.
     */
    int latest(int transaction) {
        return latest[transaction];
    }
}
