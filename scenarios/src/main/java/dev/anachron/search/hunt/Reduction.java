package dev.anachron.search.hunt;

import dev.anachron.base.SimTime;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.engine.Simulation;
import dev.anachron.fault.Fault;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.section.ClusterReader;
import dev.anachron.load.yaml.Tree;
import dev.anachron.observation.SimulationException;
import dev.anachron.report.Limits;
import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.search.shrink.Shrink;
import dev.anachron.search.shrink.Specimen;
import dev.anachron.store.TraceStores;
import dev.anachron.trace.FaultType;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Shrinks a hunt's failed run to a small scenario with the same symptom, and runs that scenario for
 * its story.
 */
record Reduction(HuntedScenario hunted, FailureSignature symptom, EditableScenario draft) {

    private static final int RUNS = 4_000;

    /** Fewer runs are tried for a stall, since each of them is ten times as long. */
    private static final int STALL_RUNS = 1_000;

    /** Few roundings are tried for a storm, since each run has several hundred thousand events. */
    private static final int ROUNDINGS_OF_STORM = 20;

    /** Only nodes that are very slow reach this limit. The result then depends on the machine. */
    private static final long PATIENCE_NANOS = SimTime.seconds(120);

    /** The scenario with a name, and with an expectation that shows the symptom. */
    static EditableScenario expecting(
            EditableScenario draft, FailureSignature symptom, HuntedScenario hunted) {
        EditableScenario named = draft.withText("name", Shrink.name(draft.text("name")));
        return switch (symptom.kind()) {
            case VIOLATION ->
                named.withText(
                        "expect." + symptom.subject(),
                        hunted.limits.stream()
                                .filter(limit -> limit.subject().equals(symptom.promise()))
                                .flatMap(limit -> Limits.exceeded(limit).stream())
                                .findFirst()
                                .orElse("violated"));
            case RULE, CONTRADICTION, EXCEPTION, STORM ->
                named.withText("expect." + symptom.promise().key(), "violated");
            case STALL -> expectingStall(named, Measures.CONVERGED_AFTER, hunted);
            case LAG -> expectingStall(named, Measures.BEHIND_FOR, hunted);
            case ABORT -> named;
        };
    }

    private static EditableScenario expectingStall(
            EditableScenario draft, Measure measure, HuntedScenario hunted) {
        return draft.without("expect")
                .withText("expect." + measure.key(), "> " + Times.text(hunted.quietNanos() / 2));
    }

    EditableScenario smallest(int runsAtMost, int jobs, Shrink.Watcher watcher) {
        if (symptom.kind() == FailureSignature.Kind.ABORT) {
            return draft;
        }
        Setup original = draft.setup().orElseThrow();
        // A run that is only too short or too small exceeds many bounds, too.
        boolean needsFaults =
                hunted.limits.stream().anyMatch(limit -> limit.subject().equals(symptom.promise()))
                        && !fails(withoutFaults(original), draft.seed());
        Shrink.Test test = (setup, seed) -> isFair(setup, original)
                && fails(setup, seed)
                && !(needsFaults && fails(withoutFaults(setup), seed));
        boolean storm = symptom.kind() == FailureSignature.Kind.STORM;
        int runs = Math.min(runsAtMost, isStallOrLag() || storm ? STALL_RUNS : RUNS);
        Shrink.Budget shrinking = new Shrink.Budget(runs, PATIENCE_NANOS, jobs);
        Shrink.Budget rounding =
                new Shrink.Budget(storm ? ROUNDINGS_OF_STORM : runs, PATIENCE_NANOS / 4, jobs);
        EditableScenario small = draft.rewritten(
                Shrink.of(draft, original, test, shrinking, watcher).yaml());
        return runnable(withWrittenThresholds(Shrink.rounded(small, test, rounding)));
    }

    /** A threshold that the hunt has changed stays only if the failure needs it. */
    private EditableScenario withWrittenThresholds(EditableScenario found) {
        EditableScenario plain = found;
        for (String name : hunted.thresholds.keySet()) {
            String path = "cluster.settings." + name;
            Tree written = hunted.draft.at(path);
            EditableScenario other =
                    written == null ? plain.without(path) : plain.with(path, written);
            if (other.setup().filter(setup -> fails(setup, other.seed())).isPresent()) {
                plain = other;
            }
        }
        return plain.keys("cluster.settings").isEmpty() ? plain.without("cluster.settings") : plain;
    }

    /**
     * Lets exceptions crash their node if one would abort the scenario. The hunt stops a run at its
     * symptom, and so misses later ones.
     */
    private static EditableScenario runnable(EditableScenario smallest) {
        try {
            Simulation.of(smallest.setup().orElseThrow(), smallest.seed())
                    .withoutTrace()
                    .run();
            return smallest;
        } catch (SimulationException | AssertionError | StackOverflowError e) {
            return smallest.with("cluster." + ClusterReader.ON_EXCEPTION, "crash");
        }
    }

    private boolean isStallOrLag() {
        return symptom.kind() == FailureSignature.Kind.STALL
                || symptom.kind() == FailureSignature.Kind.LAG;
    }

    private boolean fails(Setup setup, long seed) {
        FailureSignature other = new Oracle(hunted).symptom(setup, seed);
        return other != null && other.isLike(symptom);
    }

    private static Setup withoutFaults(Setup setup) {
        return setup.with(List.of());
    }

    /**
     * A smaller scenario keeps the protocol's settings, gets no other kind of fault, and leaves no
     * other node broken.
     */
    private boolean isFair(Setup setup, Setup original) {
        List<FaultType> kinds = original.faults().stream()
                .map(planned -> planned.fault().type())
                .toList();
        List<Fault> forGood = original.faults().stream()
                .filter(LivenessWatch::isForGood)
                .map(PlannedFault::fault)
                .toList();
        boolean stall = isStallOrLag();
        return hasFairSize(setup, original)
                && setup.cluster().settings().equals(original.cluster().settings())
                && setup.network()
                        .topology()
                        .types()
                        .equals(original.network().topology().types())
                && setup.faults().stream()
                        .allMatch(planned -> kinds.contains(planned.fault().type())
                                && (!stall
                                        || !LivenessWatch.isForGood(planned)
                                        || forGood.contains(planned.fault())));
    }

    /**
     * Shrinking keeps the user's sizes. For a bound on a number it keeps three nodes, since one
     * fault stops any smaller cluster.
     */
    private boolean hasFairSize(Setup setup, Setup original) {
        int nodes = setup.cluster().nodes().size();
        int before = original.cluster().nodes().size();
        if (nodes == before || hunted.scope.nodes().contains(nodes)) {
            return true;
        }
        return hunted.scope.nodes().isEmpty()
                && !hunted.scope.keeps(Scope.Part.NODES)
                && (symptom.proof() != FailureSignature.Proof.NUMBER || nodes >= 3);
    }

    Optional<Specimen> told(TraceStores stores) throws InvalidScenarioException {
        return switch (symptom.kind()) {
            case VIOLATION, RULE, CONTRADICTION, EXCEPTION, STORM ->
                Optional.of(Specimen.told(draft, symptom.promise(), stores));
            case STALL -> Optional.of(stall(stores));
            case LAG -> Optional.of(withReason(stores));
            case ABORT -> Optional.empty();
        };
    }

    /**
     * Runs a stall as an outage, which has a story. If only reads or only changes fail, there is no
     * outage, and the reason is shown instead.
     */
    private Specimen stall(TraceStores stores) throws InvalidScenarioException {
        EditableScenario outage = expectingStall(draft, Measures.OUTAGE, hunted);
        if (!Limits.brokenIn(Specimen.of(outage, stores).judged()).isEmpty()) {
            return Specimen.told(outage, Measures.OUTAGE, stores);
        }
        return withReason(stores);
    }

    private Specimen withReason(TraceStores stores) throws InvalidScenarioException {
        FailureSignature repeated =
                new Oracle(hunted).symptom(draft.setup().orElseThrow(), draft.seed());
        return Specimen.of(
                draft.withStory(Objects.requireNonNullElse(repeated, symptom).reason()), stores);
    }
}
