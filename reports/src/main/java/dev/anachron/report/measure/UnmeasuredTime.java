package dev.anachron.report.measure;

import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.check.Measures;
import dev.anachron.check.measure.Outage;
import dev.anachron.check.measure.Outages;
import dev.anachron.report.Judged;
import dev.anachron.subject.Family;
import dev.anachron.subject.Measuring;
import dev.anachron.subject.Subject;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.FaultChanged;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the faults and outages that the numbers leave out, since they lie outside the measuring
 * window. A strike is the time in which a fault was active.
 */
public final class UnmeasuredTime {
    private UnmeasuredTime() {}

    /** {@code from 2 s to 10 s}; empty if the whole run is measured. */
    public static Optional<String> windowText(Judged judged) {
        Measuring measuring = judged.dossier().load().measuring();
        Interval time = measuring.window().within(new Interval(0, judged.simulatedNanos()));
        return measuring.hasWindow()
                ? Optional.of("from " + SimTime.length(time.fromNanos()) + " to "
                        + SimTime.length(time.toNanos()))
                : Optional.empty();
    }

    /**
     * {@code (measured only from 2 s to 10 s)} after a space, if the window hides something of this
     * measure; mostly empty.
     */
    public static String suffix(Judged judged, Subject measure) {
        boolean ofLeaders = measure.whole().is(Measures.LEADER_CHANGES);
        return windowText(judged)
                .filter(_ -> ofLeaders || measure.whole().isIn(Family.AVAILABILITY))
                .filter(_ -> cutsOutage(judged)
                        || unmeasuredStrikes(judged)
                                .anyMatch(strike ->
                                        hasEarlyFault(judged) || !isMeasured(strike, judged))
                        || (ofLeaders
                                && judged.timeline().faults().stream()
                                        .limit(1)
                                        .anyMatch(first -> hidesElection(first, judged))))
                .map(time -> " (measured only " + time + ")")
                .orElse("");
    }

    /**
     * Whether most of a fault came before the first leader, with which measuring began, and at
     * least half a second of it.
     */
    public static boolean hasEarlyFault(Judged judged) {
        return earlyFault(judged).isPresent();
    }

    /** Whether an outage lies partly within the window. */
    private static boolean cutsOutage(Judged judged) {
        Interval window = window(judged);
        return Outages.all(judged.dossier()).stream()
                .map(Outage::time)
                .anyMatch(outage -> outage.within(window).nanos() > 0
                        && outage.within(window).nanos() < outage.nanos());
    }

    /** The first strike for which {@link #hasEarlyFault} holds. */
    public static Optional<Span<FaultChanged>> earlyFault(Judged judged) {
        long fromNanos = window(judged).fromNanos();
        long endNanos = judged.dossier().endNanos();
        return unmeasuredStrikes(judged)
                .filter(strike -> judged.dossier().load().omitsElection()
                        && strike.overlapNanos(0, fromNanos) >= Outages.NOTABLE_NANOS
                        && strike.overlapNanos(0, fromNanos)
                                >= strike.overlapNanos(fromNanos, endNanos))
                .findFirst();
    }

    /** A fault that lasts through the whole window is measured, unless it did harm outside. */
    private static boolean isMeasured(Span<FaultChanged> strike, Judged judged) {
        Interval window = window(judged);
        return strike.fromNanos() <= window.fromNanos()
                && strike.toNanos()
                        >= Math.min(window.toNanos(), judged.dossier().endNanos())
                && !hidesOutage(strike, judged)
                && !hidesElection(strike, judged);
    }

    /** A short wait for the first leader is no harm of a fault: every run has it. */
    private static boolean hidesOutage(Span<FaultChanged> strike, Judged judged) {
        long firstLeaderNanos = judged.dossier().parts().stream()
                .flatMap(part -> part.timeline().leaderships().stream().limit(1))
                .mapToLong(RoleSpan::fromNanos)
                .max()
                .orElse(0);
        return Outages.all(judged.dossier()).stream()
                .map(Outage::time)
                .filter(outage -> outage.within(window(judged)).nanos() < outage.nanos())
                .anyMatch(outage -> {
                    boolean beforeFirstLeader =
                            Math.max(strike.fromNanos(), outage.fromNanos()) < firstLeaderNanos;
                    long nanos = strike.overlapNanos(outage.fromNanos(), outage.toNanos());
                    return beforeFirstLeader ? nanos >= Outages.NOTABLE_NANOS : nanos > 0;
                });
    }

    /**
     * Whether a leader other than the first was elected after the strike, but outside the window.
     */
    private static boolean hidesElection(Span<FaultChanged> strike, Judged judged) {
        return judged.dossier().parts().stream()
                .flatMap(part -> part.timeline().leaderships().stream().skip(1))
                .anyMatch(led -> led.fromNanos() >= strike.fromNanos()
                        && !window(judged).contains(led.fromNanos()));
    }

    /**
     * The strikes outside the window that had an effect. A timeout only chooses the leader, and a
     * hindered election is measured.
     */
    private static Stream<Span<FaultChanged>> unmeasuredStrikes(Judged judged) {
        return judged.timeline().faults().stream()
                .filter(strike -> !(judged.dossier().load().warmUp().hindered()
                        && strike.fromNanos() < window(judged).fromNanos()))
                .filter(strike -> !window(judged).contains(strike.fromNanos())
                        && strike.began().description().type() != FaultType.TIMEOUT
                        && judged.run().hadEffect(strike.began()));
    }

    private static Interval window(Judged judged) {
        return judged.dossier().load().measuring().window();
    }
}
