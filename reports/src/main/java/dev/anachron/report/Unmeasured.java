package dev.anachron.report;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.Measurement;
import dev.anachron.check.measure.Availability;
import dev.anachron.check.measure.HiddenOutages;
import dev.anachron.check.measure.Requesters;
import dev.anachron.check.measure.TailSamples;
import dev.anachron.check.measure.UnavailableFor;
import dev.anachron.observation.FaultReport;
import dev.anachron.scenario.Expectation;
import dev.anachron.subject.Subject;

import java.util.List;
import java.util.Optional;
import java.util.function.DoublePredicate;

/**
 * Why a run does not settle an expectation about a number. The true number lies between the
 * measured one and a worse one, and only some numbers in that range meet the expectation. If all or
 * none of them do, the run has settled it.
 */
public sealed interface Unmeasured {
    /** The reason as a clause. */
    String reason();

    /** The run has nothing that the measure is about. */
    record Absent(Subject measure) implements Unmeasured {
        @Override
        public String reason() {
            return "there is nothing to measure for " + measure.key();
        }
    }

    /** A percentile has too few samples. */
    record FewSamples(Subject measure, TailSamples samples) implements Unmeasured {
        @Override
        public String reason() {
            return measure.key() + " needs " + Counts.grouped(samples.needed(), samples.noun())
                    + ", but the run has only " + Digits.grouped(samples.count());
        }
    }

    /** An outage could hide in a stretch without requests. */
    record Unobserved(HiddenOutages.Gap gap) implements Unmeasured {
        @Override
        public String reason() {
            String silence = switch (gap.silent()) {
                case Requesters.All _ -> "no client asked";
                case Requesters.Client(NodeId client) -> client + " did not ask";
                case Requesters.Kind(boolean reads) -> reads ? "no client read" : "no client wrote";
            };
            return "too few requests to measure outages: " + silence + " for "
                    + SimTime.length(gap.time().nanos()) + " from "
                    + SimTime.moment(gap.time().fromNanos());
        }
    }

    /** Empty if the run, which has this result, settles the expectation. */
    static Optional<Unmeasured> of(
            Expectation expectation, Measurement result, Dossier run, List<FaultReport> faults) {
        if (result.isAbsent()) {
            // If the number is absent because all requests failed, the store has missed the bound.
            return result.failures().areAll()
                    ? Optional.empty()
                    : Optional.of(new Absent(expectation.subject()));
        }
        if (!(expectation.subject() instanceof Measure measure)) {
            return Optional.empty();
        }
        double number = result.value();
        HiddenOutages hidden = hiddenOutages(run, faults);
        return switch (measure) {
            case Availability _ -> unobserved(expectation, number, hidden.availability());
            case UnavailableFor _ -> unobserved(expectation, number, hidden.unavailableFor());
            default ->
                TailSamples.of(measure, run)
                        .filter(TailSamples::areTooFew)
                        .filter(_ -> isOpen(expectation, number, Double.POSITIVE_INFINITY))
                        .map(samples -> new FewSamples(measure, samples));
        };
    }

    /** The outages that these faults could hide. A fault without an effect hides none. */
    static HiddenOutages hiddenOutages(Dossier run, List<FaultReport> faults) {
        return new HiddenOutages(
                run,
                faults.stream()
                        .filter(FaultReport::hadEffect)
                        .map(fault -> new HiddenOutages.Strike(
                                new Interval(fault.atNanos(), fault.untilNanos()), fault.parties()))
                        .toList());
    }

    private static Optional<Unmeasured> unobserved(
            Expectation expectation, double number, Optional<HiddenOutages.Worst> hidden) {
        return hidden.filter(worst -> isOpen(expectation, number, worst.value()))
                .map(worst -> new Unobserved(worst.longest()));
    }

    /** Whether some numbers between these two meet the expectation, and others do not. */
    private static boolean isOpen(Expectation expectation, double measured, double worst) {
        double least = Math.min(measured, worst);
        double most = Math.max(measured, worst);
        return switch (expectation.demand()) {
            case Expectation.Compares demand ->
                differ(
                        number -> demand.relation().holds(number, demand.bound()),
                        least,
                        demand.bound(),
                        most);
            case Expectation.Near demand -> differ(demand::holds, least, demand.value(), most);
            case Expectation.Holds _, Expectation.Violated _ -> false;
        };
    }

    /** Tries both ends of a range, and its number that is nearest to the expected one. */
    private static boolean differ(
            DoublePredicate meets, double least, double expected, double most) {
        boolean first = meets.test(least);
        return first != meets.test(most)
                || first != meets.test(Math.max(least, Math.min(expected, most)));
    }
}
