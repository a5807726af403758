package dev.anachron.report.measure;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.FailureCount;
import dev.anachron.check.Measurement;
import dev.anachron.check.Measures;
import dev.anachron.check.measure.Outage;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.measure.UnavailableFor;
import dev.anachron.check.words.MeasureSentences;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;

import java.util.List;
import java.util.Optional;

/**
 * Finds the longest outage of a run, which stories, cards and the titles of charts mention, and
 * decides whether it is long enough to report.
 *
 * @param atLeast whether the run or a step ended within an outage, which might have become the
 *     longest
 */
public record LongestOutage(Outage outage, boolean atLeast) {
    /**
     * The longest outage of a run; empty if the store is not to blame: the client was stopped or
     * queued for a lock.
     */
    public static Optional<LongestOutage> of(Judged judged) {
        boolean atLeast = new UnavailableFor().isLowerBound(judged.dossier(), "");
        return Outages.longest(judged.dossier())
                .map(outage -> new LongestOutage(outage, atLeast))
                .filter(outage -> !outage.isOfStoppedClient(judged) && !queuesForLocks(judged))
                .filter(outage -> OfferedLoad.showsOutages(judged) || outage.endsWithStep(judged))
                .map(outage -> outage.endsUnanswered(judged)
                        ? new LongestOutage(outage.outage, true)
                        : outage);
    }

    public NodeId client() {
        return outage.client();
    }

    public Interval time() {
        return outage.time();
    }

    /** {@code 2.0 s}, or {@code at least 2.0 s}. */
    public String length() {
        return MeasureSentences.amount(
                Measures.OUTAGE,
                new Measurement(SimTime.toMillis(time().nanos()), atLeast, FailureCount.NONE));
    }

    /**
     * Whether the longest outage took a second or half of the run, so that a good result must not
     * hide it.
     */
    public static boolean isLong(Judged judged) {
        long leastNanos = Math.min(SimTime.SECOND, judged.simulatedNanos() / 2);
        return of(judged).filter(outage -> outage.time().nanos() >= leastNanos).isPresent();
    }

    /** Whether the longest outage was long, or outages took over a tenth of the time. */
    public static boolean isNotable(Judged judged) {
        return isLong(judged)
                || (of(judged).isPresent()
                        && Findings.number(judged, Measures.AVAILABILITY) < 0.9
                        && OfferedLoad.showsAvailability(judged));
    }

    /** Whether clients take locks. Their waits are intended, and are no outage. */
    public static boolean queuesForLocks(Judged judged) {
        return judged.operations().stream()
                .anyMatch(operation -> operation.ok() && operation.command().locks());
    }

    /**
     * Whether the outage ends with a step of its client. Its length is then no guess, and its story
     * explains that step's wait.
     */
    private boolean endsWithStep(Judged judged) {
        return judged.dossier().byClient().getOrDefault(client(), List.of()).stream()
                .anyMatch(operation ->
                        Math.min(operation.returnedNanos(), judged.dossier().endNanos())
                                == time().toNanos());
    }

    /**
     * Whether the outage is the wait of a scripted step that got no answer, so that it might have
     * lasted longer.
     */
    private boolean endsUnanswered(Judged judged) {
        return !OfferedLoad.showsOutages(judged)
                && judged.dossier().byClient().getOrDefault(client(), List.of()).stream()
                        .noneMatch(operation ->
                                operation.ok() && operation.returnedNanos() == time().toNanos());
    }

    private boolean isOfStoppedClient(Judged judged) {
        return 2 * judged.timeline().stoppedNanos(client(), time().fromNanos(), time().toNanos())
                > time().nanos();
    }
}
