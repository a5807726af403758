package dev.anachron.check.txn;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * A cycle of transactions: each comes before the next, and the last before the first. It can
 * shorten itself, and names the anomaly that its edges form.
 */
record DependencyCycle(List<Step> steps) {
    DependencyCycle {
        steps = joined(steps);
    }

    /**
     * One transaction comes before another.
     *
     * @param label the reason, as in {@link Edge}
     */
    record Step(int from, int to, int label) {
        Edge why() {
            return Edge.of(label);
        }

        int key() {
            return Edge.key(label);
        }

        private boolean goesOnWith(Step next) {
            return why() == next.why() && (why() == Edge.TIME || why() == Edge.SESSION);
        }
    }

    /**
     * Merges consecutive steps of real time, or of a session, into one, since both orders are
     * transitive.
     */
    private static List<Step> joined(List<Step> steps) {
        List<Step> joined = new ArrayList<>();
        for (Step step : steps) {
            Step last = joined.isEmpty() ? null : joined.getLast();
            if (last != null && last.goesOnWith(step)) {
                joined.set(joined.size() - 1, new Step(last.from(), step.to(), step.label()));
            } else {
                joined.add(step);
            }
        }
        Step last = joined.getLast();
        if (joined.size() > 1 && last.goesOnWith(joined.getFirst())) {
            joined.set(0, new Step(last.from(), joined.getFirst().to(), last.label()));
            joined.removeLast();
        }
        return List.copyOf(joined);
    }

    /**
     * This cycle without the transactions that only wrote a version between two others.
     *
     * @param single whether the transaction at which a step begins made one version of its key
     */
    DependencyCycle withoutMiddleWriters(Predicate<Step> single) {
        List<Step> kept = new ArrayList<>();
        for (Step step : steps) {
            Step last = kept.isEmpty() ? null : kept.getLast();
            if (last != null
                    && last.why() == Edge.WW
                    && last.label() == step.label()
                    && last.from() != step.to()
                    && single.test(step)) {
                kept.set(kept.size() - 1, new Step(last.from(), step.to(), step.label()));
            } else {
                kept.add(step);
            }
        }
        return new DependencyCycle(kept);
    }

    /**
     * The smallest cycle made of a part of this one and one edge of time or of a session; this
     * cycle if there is none.
     */
    DependencyCycle closed(Edge why, BiPredicate<Integer, Integer> before) {
        for (int length = 1; length < size() - 1; length++) {
            for (int start = 0; start < size(); start++) {
                int first = steps.get(start).from();
                int last = steps.get((start + length) % size()).from();
                if (before.test(last, first)) {
                    List<Step> part = new ArrayList<>();
                    for (int i = 0; i < length; i++) {
                        part.add(steps.get((start + i) % size()));
                    }
                    part.add(new Step(last, first, why.label()));
                    return new DependencyCycle(part);
                }
            }
        }
        return this;
    }

    int size() {
        return steps.size();
    }

    /** This cycle, beginning with the transaction that was called first. */
    DependencyCycle fromFirst() {
        int first = 0;
        for (int i = 1; i < size(); i++) {
            first = steps.get(i).from() < steps.get(first).from() ? i : first;
        }
        List<Step> turned = new ArrayList<>(steps.subList(first, size()));
        turned.addAll(steps.subList(0, first));
        return new DependencyCycle(turned);
    }

    /** The number of the cycle's transactions that missed a write of the next one. */
    long missed() {
        return steps.stream().filter(step -> step.why().missed()).count();
    }

    boolean has(Edge why) {
        return steps.stream().anyMatch(step -> step.why() == why);
    }

    private boolean missedTwiceInARow() {
        for (int i = 0; i < size(); i++) {
            if (steps.get(i).why().missed() && steps.get((i + 1) % size()).why().missed()) {
                return true;
            }
        }
        return false;
    }

    /** The name of the cycle's anomaly in words, and in the letters of Adya and Elle. */
    String name() {
        String time = has(Edge.TIME) ? "-realtime" : has(Edge.SESSION) ? "-process" : "";
        long missed = missed();
        if (missed == 0) {
            return has(Edge.WR)
                    ? "circular information flow (G1c" + time + ")"
                    : (time.isEmpty() ? "dirty write (G0" : "writes out of order (G0") + time + ")";
        }
        if (!time.isEmpty()) {
            return (missed == 1 ? "stale read (G-single" : "anti-dependency cycle (G2") + time
                    + ")";
        }
        if (has(Edge.CONDITION)) {
            return "phantom (G2)";
        }
        if (missed == 1) {
            boolean oneKey = steps.stream().map(Step::key).distinct().count() == 1;
            return oneKey && !has(Edge.WR) ? "lost update (G-cursor)" : "read skew (G-single)";
        }
        return missedTwiceInARow()
                ? (size() == 2 ? "write skew (G2-item)" : "anti-dependency cycle (G2-item)")
                : "long fork (G-nonadjacent)";
    }
}
