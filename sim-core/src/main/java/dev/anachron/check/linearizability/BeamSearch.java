package dev.anachron.check.linearizability;

import dev.anachron.base.Value;
import dev.anachron.check.linearizability.JustInTimeSearch.Answer;
import dev.anachron.check.linearizability.JustInTimeSearch.Found;

import java.util.List;

/**
 * Searches for an order of one object's calls, keeping more and more configurations (candidate
 * states) at once. This is a beam search (Lowerre, 1976) whose last beam has no limit. For most
 * legal histories, a single configuration or a few are enough to find an order, even with many
 * clients. To prove that a history is illegal takes all configurations.
 */
final class BeamSearch {
    private static final int TINY_WIDTH = 4;

    private static final int NARROW_WIDTH = 16;
    private static final int WIDEST = 256;

    /**
     * Before wider beams are tried, a search without limit may visit this many configurations per
     * call.
     */
    private static final int EASY_PER_CALL = 32;

    private static final int EASY_BASE = 1_000;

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
        Found found = withBeam(1);
        if (!found.decided()) {
            found = withBeam(TINY_WIDTH);
        }
        if (!found.decided()) {
            found = withoutBeam(
                    EASY_BASE + (long) EASY_PER_CALL * encoded.calls().size());
        }
        for (int width = NARROW_WIDTH; width <= WIDEST && !found.decided(); width *= 4) {
            found = withBeam(width);
        }
        return found.decided() ? found : withoutBeam(budgetLeft());
    }

    private Found withBeam(int width) {
        return search(width, Math.max(1, budgetLeft() / 4));
    }

    private Found withoutBeam(long configurations) {
        return search(JustInTimeSearch.ALL, Math.min(configurations, budgetLeft()));
    }

    private Found search(int width, long configurations) {
        if (budgetLeft() < 1) {
            return new Found(Answer.OUT_OF_TIME, -1, explored);
        }
        Budget partBudget = new Budget(configurations, budget.bytes());
        Found found = JustInTimeSearch.following(width, encoded, List.of(Value.NIL), partBudget);
        explored += found.explored();
        return new Found(found.answer(), found.stuck(), explored);
    }

    private long budgetLeft() {
        return budget.configurations() - explored;
    }
}
