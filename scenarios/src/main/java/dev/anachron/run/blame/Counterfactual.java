package dev.anachron.run.blame;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Limit;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.check.Violation;
import dev.anachron.check.measure.Elections;
import dev.anachron.check.measure.Waits;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.engine.Simulation.Turn;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.RollCall;
import dev.anachron.explain.ShortAnswer;
import dev.anachron.explain.story.Explanation;
import dev.anachron.history.Operation;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Limits;
import dev.anachron.report.harm.ShownFinding;
import dev.anachron.report.violation.Proof;
import dev.anachron.run.bounded.Assessment;
import dev.anachron.run.bounded.BoundedRun;
import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.run.bounded.Promises;
import dev.anachron.run.bounded.Recording;
import dev.anachron.run.bounded.RunLimits;
import dev.anachron.scenario.Setup;
import dev.anachron.store.TraceStores;
import dev.anachron.subject.Family;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Trait;
import dev.anachron.trace.Span;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a run with a changed set-up, such as fewer faults, and answers whether the same violation
 * happens again. The {@code ofTheSame…} methods narrow what counts as the same.
 *
 * @param symptom the kind of the violation
 * @param limit the promise if it is about a number; otherwise null
 * @param asBad whether a number that breaks the promise is about as bad as in the original run
 * @param alike whether a run that breaks the promise does so for the same reason
 * @param proof the operations of the violation. A run with all of these counts as having the same
 *     violation.
 * @param seed the seed of all runs
 * @param events the greatest number of events; a run with more gives no answer
 */
public record Counterfactual(
        FailureSignature symptom,
        @Nullable Limit limit,
        DoublePredicate asBad,
        Predicate<Dossier> alike,
        List<Operation> proof,
        long seed,
        long events) {
    /** The factor by which a changed run may have more events than the original one. */
    private static final int EVENTS_FACTOR = 20;

    private static final long EVENTS_AT_LEAST = 100_000;
    private static final long QUIET_NANOS = 500 * SimTime.MILLI;

    /** A difference below one fifth of a number may be chance. */
    private static final int FIFTH = 5;

    /** The comparison for a violation in this run. */
    public static Counterfactual of(Finding finding, Judged judged) {
        Run run = judged.run();
        long events = Math.max(EVENTS_AT_LEAST, run.events() * EVENTS_FACTOR);
        Limit limit = Limits.of(judged.variant().expectations()).stream()
                .filter(candidate -> candidate.measure().equals(finding.subject()))
                .findFirst()
                .orElse(null);
        return new Counterfactual(
                FailureSignature.of(finding.subject(), finding.verdict(), run),
                limit,
                number -> true,
                dossier -> true,
                new Proof(judged, finding).operations(),
                run.seed(),
                events);
    }

    /**
     * A stricter comparison for blame: a measure must be nearer to this run's value than to that of
     * a run without any disturbance. A plain failover may exceed the limit, too, but not explain an
     * outage ten times as long. A count of elections must be at least as bad.
     */
    static Counterfactual of(Finding finding, Judged judged, Disturbed disturbed) {
        Counterfactual base = of(finding, judged).ofTheSameOutage(judged).ofTheSameExtent(judged);
        if (base.limit == null || disturbed.size() == 0) {
            return base;
        }
        double actual = base.limit.measure().measure(judged.dossier());
        if (base.limit.measure() instanceof Elections) {
            return base.asBadAs(
                    number -> number == actual || isFurther(base.limit, number, actual));
        }
        double calm = base.measureIn(base.limit.measure(), disturbed.with(new BitSet()));
        boolean worse = !Double.isNaN(calm)
                && isFurther(base.limit, actual, calm)
                && FIFTH * Math.abs(actual - calm) > Math.max(Math.abs(actual), Math.abs(calm));
        return worse
                ? base.asBadAs(number -> Math.abs(number - actual) < Math.abs(number - calm))
                : base;
    }

    /**
     * Demands the same outage, not one at another time. An overlap of half is enough, since
     * timeouts are random. If a further fault struck during the outage, it must last well beyond
     * that fault.
     */
    private Counterfactual ofTheSameOutage(Judged judged) {
        Subject subject = symptom.promise();
        Waits.Wait outage =
                limit == null || !subject.has(Trait.OF_WAITS) || subject.isIn(Family.LATENCY)
                        ? null
                        : Waits.longest(subject, Waits.worstPart(subject, judged.dossier()))
                                .orElse(null);
        if (outage == null || outage.client() == null) {
            return this;
        }
        long lateNanos = outage.toNanos() - outage.nanos() / 4;
        long struckNanos = judged.timeline().faults().stream()
                .filter(strike ->
                        strike.fromNanos() < lateNanos && judged.run().hadEffect(strike.began()))
                .mapToLong(Span::fromNanos)
                .reduce(outage.fromNanos(), Math::max);
        Predicate<Waits.Wait> same = wait ->
                2 * outage.time().overlapNanos(wait.fromNanos(), wait.toNanos()) >= outage.nanos()
                        && wait.fromNanos() <= outage.fromNanos() + outage.nanos() / 4
                        && wait.toNanos() >= struckNanos + (outage.toNanos() - struckNanos) / 2;
        return alikeIf(run ->
                Waits.waits(subject, Waits.worstPart(subject, run)).stream().anyMatch(same));
    }

    /**
     * If the promise breaks without any fault, too, but far less, another run must be about as bad
     * as this one. Otherwise a partition that makes reads seconds old would be innocent, since
     * replicas always lag a little.
     */
    public Counterfactual ofTheSameExtent(Judged judged) {
        Measure extent = Measures.countOf(symptom.promise())
                .map(count -> shownExtent(count, judged))
                .orElse(null);
        Disturbed disturbed = Disturbed.of(judged);
        if (extent == null || disturbed.size() == 0) {
            return this;
        }
        double least = extent.measure(judged.dossier()) / Findings.CLEARLY_WORSE;
        double calm = measureIn(extent, disturbed.with(new BitSet()));
        return calm > 0 && calm < least ? alikeIf(run -> extent.measure(run) >= least) : this;
    }

    /** The measure of staleness that the report shows in place of this count; else the count. */
    private static Measure shownExtent(Measure count, Judged judged) {
        Subject shown = ShownFinding.of(judged).map(Finding::subject).orElse(count);
        return shown instanceof Measure measure
                        && measure.isIn(Family.STALENESS)
                        && count.isIn(Family.STALENESS)
                ? measure
                : count;
    }

    private Counterfactual asBadAs(DoublePredicate other) {
        return new Counterfactual(symptom, limit, other, alike, proof, seed, events);
    }

    private Counterfactual alikeIf(Predicate<Dossier> other) {
        return new Counterfactual(symptom, limit, asBad, other, proof, seed, events);
    }

    /**
     * Whether a number is further from what the limit allows than another one that breaks it, too.
     */
    private static boolean isFurther(Limit limit, double number, double other) {
        if (limit.kept().test(Double.NEGATIVE_INFINITY)) {
            return number > other;
        }
        return !limit.kept().test(Double.POSITIVE_INFINITY) || number < other;
    }

    /** A measure in a run of another set-up; NaN if it is not known. */
    private double measureIn(Measure measure, Setup setup) {
        return ask(setup, List.of(), Recording::whole, ended -> measure.measure(ended.dossier()))
                .orElse(Double.NaN);
    }

    /** The same comparison with another seed. */
    public Counterfactual withSeed(long other) {
        return new Counterfactual(symptom, limit, asBad, alike, proof, other, events);
    }

    /**
     * Demands that clients wait as long as before, or half a second, and for the same kind of
     * reason. A run that merely ends too soon does not count.
     */
    public Counterfactual ofTheSameKind(Judged judged) {
        Subject subject = symptom.promise();
        if (!subject.has(Trait.OF_WAITS) || !Waits.hasStory(subject, judged.dossier())) {
            return this;
        }
        long waitedNanos = Math.min(QUIET_NANOS, Waits.longestNanos(subject, judged.dossier()));
        Set<Object> kinds = outageKinds(subject, judged.dossier());
        return alikeIf(run -> Waits.longestNanos(subject, run) >= waitedNanos
                && (kinds.isEmpty() || !Collections.disjoint(kinds, outageKinds(subject, run))));
    }

    /** What the longest outage of a run mostly consists of, without parties and times. */
    private static Set<Object> outageKinds(Subject subject, Dossier run) {
        return new Claims(Explanation.of(
                        Verdict.invalid("", List.of()).with(new Violation.Exceeded(subject)), run))
                .all(OutageClaim.Outage.class)
                .flatMap(outage -> outage.stretches().stream().limit(1))
                .map(longest -> longest.claims().getFirst())
                .<Object>flatMap(claim -> claim instanceof RollCall call
                        ? call.peers().stream()
                                .filter(RollCall.Peer::isObstacle)
                                .map(RollCall.Peer::fate)
                        : Stream.of(claim.getClass()))
                .collect(Collectors.toSet());
    }

    /** The state of the promise in another run. */
    public enum Answer {
        BROKEN,
        /** The promise broke with another kind of evidence, or by far less. */
        OTHERWISE,
        KEPT,
        /**
         * A checker exceeded its budget, the run its events, a node failed, or the run ended too
         * soon.
         */
        UNDECIDED
    }

    public Answer answerFor(Setup setup) {
        return answer(setup, Recording::whole);
    }

    /**
     * Whether another set-up has the violation, and its story shows the same mechanism as this one.
     */
    public boolean isBrokenAsIn(List<Claim> story, Setup setup) {
        if (limit != null || mechanism(story).isEmpty()) {
            return answerFor(setup) == Answer.BROKEN;
        }
        return ask(
                        setup,
                        List.of(symptom.promise()),
                        Recording::whole,
                        ended -> answer(ended) == Answer.BROKEN
                                && mechanism(story).equals(mechanism(ended)))
                .orElse(false);
    }

    private Optional<Class<?>> mechanism(Assessment ended) {
        Verdict verdict = Objects.requireNonNull(ended.verdicts().get(symptom.promise()));
        return mechanism(Explanation.of(verdict, ended.dossier()));
    }

    private static Optional<Class<?>> mechanism(List<Claim> story) {
        return ShortAnswer.ranked(story).stream().findFirst().map(Claim::getClass);
    }

    /** The answer for a run that is equal up to a moment, with new random choices from there on. */
    public Answer answerFor(Setup setup, Turn turn) {
        return answer(
                setup,
                stores -> (same, from, overseer) -> Simulation.of(same, from)
                        .into(stores.store())
                        .turning(turn)
                        .overseenBy(overseer)
                        .run());
    }

    private Answer answer(Setup setup, Function<TraceStores, Recording> recording) {
        List<Subject> promises = limit == null ? List.of(symptom.promise()) : List.of();
        return ask(setup, promises, recording, this::answer).orElse(Answer.UNDECIDED);
    }

    /** Asks about a run while its trace can be read; empty if it did not come to an end. */
    <T> Optional<T> ask(
            Setup setup,
            List<Subject> promises,
            Function<TraceStores, Recording> recording,
            Function<Assessment, T> question) {
        try (TraceStores stores = TraceStores.temporary()) {
            BoundedRun run = new BoundedRun(
                    setup, seed, RunLimits.ofEvents(events), Promises.named(promises));
            return Optional.ofNullable(run.run(recording.apply(stores)).assessment())
                    .map(question);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Answer answer(Assessment ended) {
        Run run = ended.run();
        if (limit != null) {
            Dossier dossier = ended.dossier();
            double number = limit.measure().measure(dossier);
            if (Double.isNaN(number) || limit.kept().test(number)) {
                return run.trace().aftermath().storm() == null
                                && !limit.isUndecided(number, dossier)
                        ? Answer.KEPT
                        : Answer.UNDECIDED;
            }
            return asBad.test(number) && alike.test(dossier) ? Answer.BROKEN : Answer.OTHERWISE;
        }
        Verdict verdict = Objects.requireNonNull(ended.verdicts().get(symptom.promise()));
        boolean same = verdict.status() == Verdict.Status.INVALID
                && (symptom.isLike(FailureSignature.of(symptom.promise(), verdict, run))
                        || (!proof.isEmpty() && run.history().operations().containsAll(proof)));
        if (same && alike.test(ended.dossier())) {
            return Answer.BROKEN;
        }
        return switch (verdict.status()) {
            case VALID -> Answer.KEPT;
            case INVALID -> Answer.OTHERWISE;
            case UNKNOWN -> Answer.UNDECIDED;
        };
    }
}
