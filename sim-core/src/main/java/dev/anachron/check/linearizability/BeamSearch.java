package dev.anachron.check.linearizability;

import dev.anachron.base.Value;
import dev.anachron.check.linearizability.JustInTimeSearch.Answer;
import dev.anachron.check.linearizability.JustInTimeSearch.Found;

import java.util.List;

/**
 * Searches for an order of one object's calls, with more and more configurations kept at once. This
 * is a beam search (Lowerre, 1976) whose last beam has no limit. For most legal histories, a single
 * configuration or a few are enough to find an order, even with many clients. To prove that a
 * history is illegal takes all configurations.
 */
final class BeamSearch {
    private static final int FEW = 4;

    private static final int NARROW = 16;
    private static final int WIDE = 256;

    /**
     * Before wider beams are tried, a search without limit may visit this many configurations per
     * call.
     */
    private static final int EASY_EACH = 32;

    private static final int EASY = 1_000;

    private final EncodedCalls encoded;
    private final Budget budget;
    private long explored;

    private BeamSearch(EncodedCalls encoded, Budget budget) {
        this.encoded = encoded;
        this.budget = budget;
    }

    /** Judges the calls of one object. */
    static Found run(EncodedCalls encoded, Budget budget) {
        return new BeamSearch(encoded, budget).run();
    }

    private Found run() {
        Found found = few(1);
        if (!found.decided()) {
            found = few(FEW);
        }
        if (!found.decided()) {
            found = all(EASY + (long) EASY_EACH * encoded.calls().size());
        }
        for (int most = NARROW; most <= WIDE && !found.decided(); most *= 4) {
            found = few(most);
        }
        return found.decided() ? found : all(left());
    }

    private Found few(int most) {
        return follow(most, Math.max(1, left() / 4));
    }

    private Found all(long configurations) {
        return follow(JustInTimeSearch.ALL, Math.min(configurations, left()));
    }

    private Found follow(int most, long configurations) {
        if (left() < 1) {
            return new Found(Answer.OUT_OF_TIME, -1, explored);
        }
        Budget part = new Budget(configurations, budget.bytes());
        Found found = JustInTimeSearch.following(most, encoded, List.of(Value.NIL), part);
        explored += found.explored();
        return new Found(found.answer(), found.stuck(), explored);
    }

    private long left() {
        return budget.configurations() - explored;
    }
}
