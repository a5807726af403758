package dev.anachron.teach.course;

import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Judged.Measured;
import dev.anachron.report.Judged.Met;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.run.Judgement;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Expectation.Compares;
import dev.anachron.subject.Subject;

/**
 * An expectation of an exercise, with its result in words.
 *
 * @param result for example {@code stale-reads is 265, but must be 0}
 * @param meaning the promise, or the meaning of the measure, as a sentence
 */
public record Goal(boolean met, String result, String meaning) {
    static Goal of(Judged judged, Met met) {
        return met.expectation().demand().aboutNumber()
                ? number(judged, met)
                : promise(judged, met);
    }

    private static Goal number(Judged judged, Met met) {
        Subject subject = met.expectation().subject();
        String name = subject.key();
        Measured measured = judged.measured(subject);
        if (Double.isNaN(measured.value())) {
            return new Goal(met.met(), "The run has no value for " + name, measured.summary());
        }
        if (met.unmeasured().isPresent()) {
            String reason = met.unmeasured().get().reason();
            return new Goal(
                    false, "The run does not test " + name + ": " + reason, measured.summary());
        }
        String result = name + " is " + Judgement.shown(judged, met);
        return new Goal(
                met.met(),
                met.met() ? result : result + ", but must be " + demanded(met.expectation()),
                measured.summary());
    }

    private static String demanded(Expectation expectation) {
        String bound = expectation.written().bound();
        if (!(expectation.demand() instanceof Compares demand)) {
            return bound;
        }
        return switch (demand.relation()) {
            case LESS -> "less than " + bound;
            case AT_MOST -> "at most " + bound;
            case EQUAL -> bound;
            case AT_LEAST -> "at least " + bound;
            case MORE -> "more than " + bound;
        };
    }

    /** An untested promise does not count as kept. */
    private static Goal promise(Judged judged, Met met) {
        Subject subject = met.expectation().subject();
        String name = subject.key();
        String promise = "the promise ‘" + name + "’";
        String meaning =
                Findings.named(judged, subject).map(Finding::definition).orElse("");
        if (new Vacuity(judged).idle(met)) {
            return new Goal(false, "Nothing in the run tests " + promise, meaning);
        }
        Status status = judged.verdict(subject).status();
        String result = switch (status) {
            case VALID ->
                "The run does not violate " + promise + (met.met() ? "" : ", but it must");
            case INVALID -> "The run violates " + promise;
            case UNKNOWN -> "The checker could not decide on " + promise;
        };
        return new Goal(met.met(), result, meaning);
    }
}
