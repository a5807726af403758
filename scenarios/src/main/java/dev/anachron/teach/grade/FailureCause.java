package dev.anachron.teach.grade;

import dev.anachron.base.Digits;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Met;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.run.Judgement;
import dev.anachron.scenario.Expectation;
import dev.anachron.spi.StepRule;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.trace.CheckedSteps;
import dev.anachron.trace.RoleSpan;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says why a run earns no points. */
record FailureCause(Judged judged) {
    /**
     * The broken promise to report; {@link Subject#NONE} if none. A node's wrong step comes first,
     * then a storm of messages, since these cause the others.
     */
    Subject promise() {
        return checkedSteps().broken().keySet().stream()
                .<Subject>map(Promise::of)
                .findFirst()
                .or(() -> judged.expectations().stream()
                        .filter(met -> !met.met() && !met.expectation().demand().aboutNumber())
                        .map(met -> met.expectation().subject())
                        .filter(promise ->
                                judged.verdict(promise).status() == Verdict.Status.INVALID)
                        .min(Comparator.comparing(promise -> !promise.equals(Promise.NO_STORMS))))
                .orElse(Subject.NONE);
    }

    private CheckedSteps checkedSteps() {
        return judged.trace().aftermath().steps();
    }

    String text() {
        var step = checkedSteps().broken().entrySet().stream().findFirst();
        if (step.isPresent()) {
            return promise().key() + " is violated: " + step.get().getValue().reason()
                    + "\nThe rule: " + step.get().getKey().sentence();
        } else if (!promise().is(Subject.NONE)) {
            return promise().key() + " is violated: "
                    + judged.verdict(promise()).reason();
        }
        return Stream.concat(
                        missingElection().stream(),
                        judged.expectations().stream()
                                .filter(met -> !met.met() || new Vacuity(judged).idle(met))
                                .sorted(Comparator.comparing(Met::met))
                                .map(this::text))
                .reduce((joined, next) -> joined + "\n" + next)
                .orElse("The run did not meet its expectations.");
    }

    private String text(Met met) {
        Subject subject = met.expectation().subject();
        return met.met()
                ? "Nothing put " + subject.key() + " to the test."
                        + Findings.named(judged, subject)
                                .map(finding -> " " + finding.definition())
                                .orElse("")
                : (subject.is(Measures.CONVERGED_AFTER)
                                ? "The cluster did not recover in time after the last fault. "
                                : "")
                        + "Expected " + met.expectation().text() + ", but it was " + measured(met)
                        + ".";
    }

    /** The measured value as text; a percentage if the task writes its bound as one. */
    private String measured(Met met) {
        String shown = Judgement.shown(judged, met);
        if (met.expectation().demand() instanceof Expectation.Compares demand
                && met.expectation().text().endsWith("%")
                && !shown.endsWith("%")) {
            double share = judged.measure(met.expectation().subject());
            return Double.isFinite(share)
                    ? Digits.textBeside(100 * share, 100 * demand.bound(), 1) + "%"
                    : shown;
        }
        return shown;
    }

    private Optional<String> missingElection() {
        List<RoleSpan> leaders = judged.dossier().parts().getFirst().timeline().leaderships();
        if (!checkedSteps().tests().containsKey(StepRule.ELECTED_BY_QUORUM)) {
            return Optional.empty();
        } else if (leaders.isEmpty()) {
            return Optional.of("No leader was elected, or none noted its role.");
        }
        for (FaultReport fault : judged.run().faults()) {
            List<RoleSpan> during = leaders.stream()
                    .filter(span -> span.overlapNanos(fault.atNanos() - 1, fault.untilNanos()) > 0)
                    .toList();
            if (during.size() == 1
                    && during.getFirst().fromNanos() < fault.atNanos()
                    && isCutOff(during.getFirst().node(), fault)) {
                return Optional.of("No new leader was elected after the leader was cut off at "
                        + SimTime.moment(fault.atNanos()) + ", for as long as that lasted.");
            }
        }
        return Optional.empty();
    }

    private boolean isCutOff(NodeId leader, FaultReport fault) {
        return judged.setup().cluster().nodes().stream()
                .allMatch(node -> node.equals(leader)
                        || fault.links().contains(new FaultReport.Gripped(leader, node, true)));
    }
}
