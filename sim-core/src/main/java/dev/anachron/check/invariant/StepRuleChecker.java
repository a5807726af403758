package dev.anachron.check.invariant;

import dev.anachron.base.Counts;
import dev.anachron.check.Dossier;
import dev.anachron.check.TraceChecker;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Violation;
import dev.anachron.spi.StepRule;
import dev.anachron.subject.Promise;
import dev.anachron.trace.BrokenRule;
import dev.anachron.trace.CheckedSteps;

import java.util.stream.Stream;

/** Gives the verdict on a rule of single steps, which was checked during the run. */
public final class StepRuleChecker extends TraceChecker {
    private final StepRule rule;

    public StepRuleChecker(StepRule rule) {
        super(Promise.of(rule), rule.sentence());
        this.rule = rule;
    }

    @Override
    public Verdict judge(Dossier run) {
        return check(run);
    }

    @Override
    public Verdict check(Dossier part) {
        CheckedSteps steps = part.trace().aftermath().steps();
        BrokenRule broken = steps.broken().get(rule);
        Long tests = steps.tests().get(rule);
        if (broken != null) {
            return verdict(broken).with(new Violation.BrokenStep(rule, broken));
        } else if (tests == null) {
            return Verdict.unknown(
                    "It was not checked: the protocol must declare this rule, and 'expect' must name it."
                            + (rule == StepRule.READS_SEE_COMMITS
                                    ? " Clocks must be right, too."
                                    : ""));
        } else if (steps.contradiction() != null) {
            return undecided(steps.contradiction());
        }
        return tests == 0
                ? Verdict.untested("Nothing to judge: no node noted or reported what it needs.")
                : Verdict.valid("Held throughout; " + Counts.of(tests, "step")
                        + (tests == 1 ? " was" : " were") + " checked.");
    }

    static Verdict verdict(BrokenRule broken) {
        return Verdict.invalid(
                broken.reason(),
                Stream.concat(
                                broken.facts().stream().map(Evidence::of),
                                Stream.of(new Evidence(-1, broken.atNanos(), broken.reason())))
                        .toList());
    }

    /** The verdict on a property that seems broken after this contradiction. */
    static Verdict undecided(BrokenRule contradiction) {
        return Verdict.unknown("Facts contradict each other: " + contradiction.reason());
    }
}
