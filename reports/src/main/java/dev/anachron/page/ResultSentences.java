package dev.anachron.page;

import dev.anachron.base.SimTime;
import dev.anachron.check.FailureCount;
import dev.anachron.check.MeasureSentences;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.measure.ShownLatency;
import dev.anachron.report.Findings;
import dev.anachron.report.Harm;
import dev.anachron.report.Judged;
import dev.anachron.report.Phrases;
import dev.anachron.report.Subjects;
import dev.anachron.report.TwoHolders;
import dev.anachron.report.UnspreadWrites;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The result of one variant as clauses. They say what its {@link VariantHeadline} says. */
final class ResultSentences {

    private ResultSentences() {}

    /** The value of a measure, or the state of a promise. */
    static String clause(Judged judged, String subject) {
        if (subject.equals(Subjects.OUTCOME)) {
            return unharmed(judged);
        } else if (subject.equals(Subjects.PROMISES)) {
            List<Judged.Finding> atStake = Findings.atStake(judged);
            return Stream.of(Status.INVALID, Status.UNKNOWN)
                    .flatMap(status -> Findings.names(atStake, status).stream())
                    .min(Comparator.comparing(name -> !judged.expectsBroken(name)))
                    .map(name -> clause(judged, name))
                    .orElse("the expected promises held");
        }
        // A promise can break without any of the errors that are counted for it.
        String promise = Phrases.promiseOf(subject);
        boolean uncounted = !(Findings.number(judged, subject) > 0)
                && Findings.status(judged, promise)
                        .filter(status -> status != Status.VALID)
                        .isPresent();
        return Findings.named(judged, uncounted ? promise : subject)
                .map(finding -> PromiseSentences.clause(finding.checker(), finding.status()))
                .or(() -> Findings.measured(judged, subject)
                        .filter(one -> !Double.isNaN(Findings.compared(judged, subject)))
                        .map(one -> MeasureSentences.clause(
                                        subject, one.value(), one.unit(), judged.dossier())
                                + ShownLatency.of(subject, judged.dossier())
                                        .flatMap(ShownLatency::reservation)
                                        .map(hidden -> " (" + hidden + ")")
                                        .orElse("")))
                .map(clause -> clause + UnspreadWrites.suffix(judged, subject))
                .or(() -> Findings.measured(judged, subject)
                        .map(one -> one.result().failures())
                        .filter(FailureCount::areAll)
                        .map(FailureCount::text))
                .orElse("there was nothing to measure");
    }

    private static String unharmed(Judged judged) {
        long silence = VariantHeadline.outageNanos(judged);
        return TwoHolders.of(judged)
                .map(TwoHolders::clause)
                .orElseGet(() -> silence > 0
                        ? silence(judged, silence)
                        : Findings.names(judged.findings(), Status.UNKNOWN).isEmpty()
                                ? kept(judged)
                                : "no broken promise was found");
    }

    private static String kept(Judged judged) {
        return VariantHeadline.TELLING.stream()
                .filter(promise -> Harm.isKept(judged, promise))
                .findFirst()
                .map(promise -> clause(judged, promise))
                .orElse("no promise was broken");
    }

    private static String silence(Judged judged, long nanos) {
        return MeasureSentences.clause(
                Subjects.OUTAGE, SimTime.toMillis(nanos), "ms", judged.dossier());
    }

    /** The clause with what it must not hide: grave harm, the lack of a test, or an outage. */
    static String qualified(Judged judged, Subject subject, VariantHeadline mark) {
        return clause(judged, subject.in(judged).name())
                + reservation(judged, subject, mark)
                        .map(one -> (mark.wrong() ? " and " : ", but ") + one)
                        .orElse("");
    }

    static Optional<String> reservation(Judged judged, Subject subject, VariantHeadline mark) {
        Subject asked = subject.in(judged);
        Optional<Harm> harm = subject.name().equals(Subjects.OUTCOME)
                ? Harm.of(judged).stream()
                        .filter(one -> one.isLasting() && !one.isAbout(asked.name()))
                        .findFirst()
                : VariantHeadline.besides(judged, asked, mark)
                        .filter(one -> one.isGrave() || judged.expectsBroken(one.promise()));
        if (harm.isPresent() || mark.wrong()) {
            return harm.map(one -> clause(judged, one.subject()));
        } else if (!judged.vacuity().isEmpty()) {
            return Optional.of(vacuity(judged));
        }
        long silence = mark.good() ? VariantHeadline.outageNanos(judged) : 0;
        return silence > 0 ? Optional.of(silence(judged, silence)) : Optional.empty();
    }

    /** Why a run is vacuous. A remedy may be the very reason that a fault changes nothing. */
    static String vacuity(Judged judged) {
        return judged.undisturbed()
                ? "no fault had an effect"
                : judged.vacuity().get(0);
    }
}
