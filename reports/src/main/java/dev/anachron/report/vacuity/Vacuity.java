package dev.anachron.report.vacuity;

import dev.anachron.check.Measures;
import dev.anachron.check.invariant.BindingWrites;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.report.FaultComparison;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Met;
import dev.anachron.report.Limits;
import dev.anachron.report.Unmeasured;
import dev.anachron.scenario.Drawn;
import dev.anachron.scenario.Expectation;

import java.util.List;
import java.util.stream.Stream;

/**
 * Tells whether a run tested its promises, and if not, why: its faults had no effect, no operation
 * could have broken an expected promise, or an expected number was not measured.
 */
public record Vacuity(Judged judged) {
    /**
     * The reasons for which this run proves little or nothing, a clause each; empty if it was a
     * real test.
     */
    public List<String> reasons() {
        Stream<String> idle = isUnchallenged()
                ? Stream.of(allIdle() ? faults().reason() : "the nemesis drew no fault")
                : Stream.empty();
        Stream<String> untested = judged.expectations().stream()
                .map(Met::expectation)
                .filter(this::isUntested)
                .map(expectation -> "nothing put " + expectation.subject().key() + " to the test");
        Stream<String> unmeasured = judged.expectations().stream()
                .flatMap(met -> met.unmeasured().stream())
                .map(Unmeasured::reason)
                .distinct();
        return Stream.of(idle, untested, unmeasured).flatMap(some -> some).toList();
    }

    /**
     * Names the faults that surprisingly had no effect; empty for none. If no fault had one,
     * {@link #reasons} says so instead, unless another variant did not run.
     */
    public String inVain() {
        if (judged.others().comparison() == FaultComparison.OPEN) {
            return "the faults changed nothing in this variant (" + faults().all()
                    + "); run all variants to see whether they harm another";
        }
        return allIdle() ? "" : faults().surprising();
    }

    /** The expectations that are vacuous, and therefore not met. */
    public List<Met> untested() {
        return judged.expectations().stream().filter(this::idle).toList();
    }

    /**
     * Whether an expectation was not measured, or fits only because nothing could have broken it.
     */
    public boolean idle(Met met) {
        return met.unmeasured().isPresent()
                || (met.met()
                        && (isUntested(met.expectation())
                                || (excludesHarm(met.expectation()) && undisturbed())));
    }

    /**
     * Whether the expectation says that no harm happens. An expected violation needs no fault: the
     * run that shows it has tested it.
     */
    private static boolean excludesHarm(Expectation expectation) {
        return expectation.demand() instanceof Expectation.Holds
                || Limits.exceeded(expectation).isPresent();
    }

    /** Whether no fault had an effect although there should have been some. */
    public boolean undisturbed() {
        Drawn drawn = judged.variant().drawn();
        boolean idleNemesis = !drawn.isNothing() && judged.faults().isEmpty();
        return (allIdle() && !judged.withstood()) || idleNemesis;
    }

    /**
     * Whether the run is known to be undisturbed. If other variants did not run, its design may
     * instead have withstood the faults.
     */
    private boolean isUnchallenged() {
        return undisturbed() && judged.others().comparison() != FaultComparison.OPEN;
    }

    /** Whether the run is known to be a real test. */
    public boolean isRealTest() {
        return !undisturbed() && reasons().isEmpty();
    }

    private boolean allIdle() {
        // A history does not show the effects of faults.
        return !judged.dossier().clientsOnly() && faults().areAll();
    }

    private boolean isUntested(Expectation expectation) {
        if (expectation.subject().is(Measures.STALE_READS, Measures.LOST_WRITES)) {
            return judged.measure(expectation.subject()) == 0
                    && (judged.operations().stream().noneMatch(BindingWrites::isBinding)
                            || hasNoRead(expectation))
                    && Limits.exceeded(expectation).isPresent();
        }
        return expectation.demand() instanceof Expectation.Holds
                && !judged.verdict(expectation.subject()).tested();
    }

    /**
     * A script's read is a test even without an answer, since a store may withhold the answer to
     * avoid a stale one.
     */
    private boolean hasNoRead(Expectation expectation) {
        return expectation.subject().is(Measures.STALE_READS)
                && Staleness.of(judged.dossier()).isEmpty()
                && judged.setup().script().stream()
                        .noneMatch(step -> step.command().readsOnly());
    }

    private IdleFaults faults() {
        return new IdleFaults(judged.run(), judged.setup());
    }
}
