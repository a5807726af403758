package dev.anachron.check.measure;

import dev.anachron.base.Interval;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the outages of a client that follows a script. A step is missed if it fails or exceeds its
 * deadline. An outage lasts from a missed step to the next step. After the last missed one, it ends
 * when the script stops asking, since a long pause shows nothing (Hauer et al., Meaningful
 * Availability, NSDI 2020).
 */
final class ScriptOutages extends ClientOutages {
    private final Dossier run;

    private final Map<List<Object>, List<Interval>> byShardAndKind = new LinkedHashMap<>();

    /** @param steps by the name of their shard */
    ScriptOutages(Dossier run, Map<String, List<Operation>> steps) {
        this.run = run;
        steps.forEach(this::addShard);
    }

    private void addShard(String shard, List<Operation> steps) {

        // Of each kind, the next step if it was missed.
        Map<Outage.Kind, Missed> nextMissed = new LinkedHashMap<>();
        long untilNanos = run.endNanos();
        boolean nextIsMissed = false;
        for (int i = steps.size() - 1; i >= 0; i--) {
            Operation step = steps.get(i);
            long nextNanos =
                    i + 1 < steps.size() ? steps.get(i + 1).invokedNanos() : run.endNanos();
            Interval time = timeOf(step, nextNanos);
            observed.add(time);
            boolean missed = Deadline.isMissed(step, run);
            if (step.ok() && !(missed && nextIsMissed && isSameTrouble(step, nextNanos))) {
                untilNanos = step.returnedNanos();
            } else if (!nextIsMissed && time.toNanos() < nextNanos) {
                untilNanos = time.toNanos();
            }
            nextIsMissed = missed;
            Outage.Kind kind = Outage.Kind.of(step);
            Missed later = nextMissed.remove(kind);
            if (missed) {

                long toNanos = untilNanos;
                if (later != null && isSameTrouble(step, later.callNanos)) {
                    toNanos = Math.max(later.untilNanos, untilNanos);
                    // Steps of the other kind between them do not make the store available.
                    unavailable.add(new Interval(nextNanos, later.callNanos));
                }
                nextMissed.put(kind, new Missed(step.invokedNanos(), toNanos));
                Interval outage = new Interval(step.invokedNanos(), toNanos);
                byShardAndKind
                        .computeIfAbsent(List.of(shard, kind), _ -> new ArrayList<>())
                        .add(outage);
                if (outage.toNanos() == run.endNanos()) {
                    open.add(outage);
                }
                // A wait that ended before the window is excused, but a step without an answer
                // never is.
                if (!step.ok()
                        || step.returnedNanos()
                                > run.load().measuring().window().fromNanos()) {
                    unavailable.add(time);
                }
            }
        }
    }

    private record Missed(long callNanos, long untilNanos) {}

    private boolean isSameTrouble(Operation missed, long nextNanos) {
        return !missed.ok()
                || OutageRules.isSameTrouble(missed, missed.returnedNanos(), nextNanos, run);
    }

    /** A step represents a second or its own duration, but no time after the next step began. */
    static Interval timeOf(Operation step, long nextNanos) {
        return new Interval(
                step.invokedNanos(),
                Math.min(
                        nextNanos,
                        Math.max(
                                step.returnedNanos(),
                                step.invokedNanos() + OutageRules.PAUSE_NANOS)));
    }

    @Override
    List<Interval> outages(RequestSeries series) {
        return byShardAndKind.getOrDefault(
                List.of(series.part.shard().name(), series.kind), List.of());
    }
}
