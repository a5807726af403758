package dev.anachron.report.blame;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.subject.Subject;
import dev.anachron.sweep.Share;

import java.util.ArrayList;
import java.util.List;

/**
 * The probability of a violation, moment by moment: everything before the moment stays, and all
 * later random choices are drawn again.
 *
 * @param promise the violated promise
 * @param points the moments in order; the first is the start of the run
 */
public record Odds(Subject promise, List<Point> points) {
    /** The probabilities were not examined. */
    public static final Odds UNKNOWN = new Odds(Subject.NONE, List.of());

    public Odds {
        points = List.copyOf(points);
    }

    /**
     * The probability at one moment.
     *
     * @param violated the share of runs from there on that had the violation
     * @param events the events at this instant, as in the transcript; the most probable cause of a
     *     change is the first
     */
    public record Point(long atNanos, Share violated, List<String> events) {}

    /**
     * A change of the probability.
     *
     * @param before the last moment known to be before the change
     * @param after the first moment known to be after it
     */
    public record Turn(Point before, Point after) {
        /**
         * Whether there is no other event between the two points, so that the event at
         * {@code before} caused the change.
         */
        public boolean exact() {
            return !before.events().isEmpty();
        }

        /** The change and its cause. */
        public String text() {
            return step() + ": "
                    + (exact() ? event() : "something until " + SimTime.text(after.atNanos()));
        }

        /** The probability before and after: {@code 17 % → 100 %}. */
        public String step() {
            return percent(before) + " → " + percent(after);
        }

        private static String percent(Point point) {
            return Digits.percent(100 * point.violated().value(), 0) + " %";
        }

        /** The most probable cause. */
        public String event() {
            return before.events().getFirst();
        }
    }

    /**
     * Whether a difference is significant: at least two standard deviations of the difference of
     * two shares, and at least a tenth. Whole numbers make equal steps equally significant.
     */
    public static boolean telling(long step, long futures) {
        return 10 * step >= futures && step * step >= 2 * futures;
    }

    /** Whether the probabilities were examined. */
    public boolean known() {
        return !points.isEmpty();
    }

    /** The moments at which the probability clearly changed. */
    public List<Turn> turns() {
        List<Turn> turns = new ArrayList<>();
        for (int i = 1; i < points.size(); i++) {
            Turn turn = new Turn(points.get(i - 1), points.get(i));
            Share before = turn.before().violated();
            if (telling(Math.abs(turn.after().violated().count() - before.count()), before.of())) {
                turns.add(turn);
            }
        }
        return turns;
    }
}
