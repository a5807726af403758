package dev.anachron.answer;

import dev.anachron.check.Measurement;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.measure.ShownLatency;
import dev.anachron.comparison.Outcome;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Measured;
import dev.anachron.report.content.Report;
import dev.anachron.report.contrast.ComparedSubject;
import dev.anachron.report.election.ElectionWinners;
import dev.anachron.report.election.StagedElections;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.harm.NamedHarms;
import dev.anachron.report.measure.LongestOutage;
import dev.anachron.report.measure.MeasureText;
import dev.anachron.report.measure.UnmeasuredTime;
import dev.anachron.report.script.Steps;
import dev.anachron.report.summary.Lead;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.report.summary.VariantSummary;
import dev.anachron.report.text.Texts;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.report.warning.UnspreadWrites;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Subject.Overall;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A variant's answer to the scenario's question in a few words:
 * {@code 0 stale reads, but an outage took 4.1 s}.
 *
 * @param value a number with its unit; empty if nothing is counted
 * @param what the unit of the number, or the state of a promise
 * @param but the variant's cost or another error; often empty
 * @param style {@code good}, {@code bad}, {@code plain} for a neutral number, {@code warning} if
 *     grave harm happened that the question is not about, {@code open} if
 *     nothing is decided
 */
public record VariantHeadline(String value, String what, String but, String style) {
    private static final String GOOD = "good";
    private static final String BAD = "bad";
    private static final String PLAIN = "plain";
    private static final String WARNING = "warning";
    private static final String OPEN = "open";

    /**
     * The subjects that measure an amount, so that one addition of 50 must not read as 50
     * additions.
     */
    private static final List<Subject> SUMS =
            List.of(Measures.LOST_ADDITIONS, Measures.SURPLUS_ADDITIONS);

    private static final Pattern BEFORE_UNIT = Pattern.compile("(\\d) (m?s\\b|%)");

    /** Keeps numbers and their units on one line. */
    public static String unbroken(String text) {
        return BEFORE_UNIT.matcher(text).replaceAll("$1\u00a0$2");
    }

    /** The whole headline. */
    public String text() {
        return brief() + addition();
    }

    /** The {@code but} part with its conjunction; often empty. */
    public String addition() {
        return but.isEmpty() ? "" : (wrong() ? ", and " : ", but ") + but;
    }

    /** The part that answers the question. */
    public String brief() {
        return value.isEmpty() ? what : value + " " + what;
    }

    /** Whether the variant had the error that the question is about. */
    public boolean wrong() {
        return style.equals(BAD);
    }

    /** Whether the variant had that error, or did grave harm of another kind. */
    public boolean failed() {
        return wrong() || style.equals(WARNING);
    }

    public boolean good() {
        return style.equals(GOOD);
    }

    /** The headline of a card, which has the same subject as the other cards of its report. */
    public static VariantHeadline ofCard(Judged judged, Report report) {
        return of(judged, ComparedSubject.shown(report, judged));
    }

    public static VariantHeadline of(Judged judged, RunSummary summary) {
        return of(judged, summary.variant(judged));
    }

    /**
     * The parts of {@link VariantWords} that a card has room for: the value, and the gravest other
     * harm.
     */
    private static VariantHeadline of(Judged judged, VariantSummary shown) {
        boolean unharmed = shown.subject().is(Overall.OUTCOME) && !shown.wrong();
        Subject subject = unharmed && LongestOutage.of(judged).isPresent()
                ? Measures.OUTAGE
                : shown.subject();
        VariantHeadline result = switch (unharmed ? shown.lead() : Lead.SUBJECT) {
            case LAST_STEP -> ofClause(Steps.outcomes(judged).getFirst());
            case ATTEMPTS -> ofClause(new ElectionWinners(judged).withVotes());
            case SUBJECT, OUTAGE -> result(judged, subject);
        };
        Optional<Subject> harm =
                VariantWords.otherHarm(NamedHarms.of(judged), subject, shown.status(), Prices.NONE);
        String but = Texts.joined(
                " and ",
                harm.map(otherHarm -> otherHarm.is(Measures.OUTAGE)
                                ? "an outage of " + MeasureText.of(judged, otherHarm)
                                        + Outcome.whose(judged, otherHarm)
                                : result(judged, otherHarm).brief())
                        .orElse(""),
                ResultSentences.reservation(judged, shown).orElse(result.but));
        String style = shown.wrong()
                ? BAD
                : harm.map(Harm::new).filter(Harm::isGrave).isPresent()
                        ? WARNING
                        : style(judged, shown);
        return new VariantHeadline(result.value, result.what, but, style);
    }

    private static VariantHeadline ofClause(String clause) {
        return new VariantHeadline("", clause, "", "");
    }

    /** The style of a variant without the error that the question is about. */
    private static String style(Judged judged, VariantSummary shown) {
        Subject subject = shown.subject();
        Optional<Measurement> number = Findings.measured(judged, subject).map(Measured::result);
        if (shown.status() == Status.UNKNOWN) {
            boolean cost =
                    !Double.isNaN(Findings.compared(judged, subject)) && !subject.countsErrors();
            return cost || subject.is(Overall.OUTCOME) ? PLAIN : OPEN;
        }
        boolean tested = number.map(measurement -> !measurement.failures().areAll())
                .orElse(subject.is(Overall.PROMISES) || Harm.isKept(judged, subject));
        return tested && new Vacuity(judged).isRealTest() ? GOOD : OPEN;
    }

    /**
     * A number with its noun and the failures that it leaves out, or else a clause. It has no style
     * yet.
     */
    private static VariantHeadline result(Judged judged, Subject subject) {
        double value = Findings.compared(judged, subject);
        Optional<Judged.Finding> promise = ResultSentences.promise(judged, subject);
        if (Double.isNaN(value)
                || subject.is(Measures.MISSING_MONEY)
                || ShownLatency.of(subject, judged.dossier())
                        .filter(ShownLatency::isRefused)
                        .isPresent()
                || (value > 0 && SUMS.contains(subject))
                || promise.isPresent()) {
            // A card must not begin with a count of zero if its promise broke.
            Subject worded = promise.map(Judged.Finding::subject).orElse(subject);
            return ofClause(ResultSentences.clause(judged, worded));
        }
        Measured measured = judged.measured(subject);
        Optional<String> leftOut = ShownLatency.of(subject, judged.dossier())
                .flatMap(shown -> shown.account().losses())
                .or(measured::failuresLeftOut)
                .filter(text ->
                        !subject.countsErrors() || measured.result().failures().areAll());
        String noun = measured.measure().words().after(value)
                + measured.measure().clientsSuffix()
                + UnspreadWrites.suffix(judged, subject)
                + UnmeasuredTime.suffix(judged, subject)
                + Outcome.whose(judged, subject)
                + (subject.is(Measures.ELECTIONS) && StagedElections.areStaged(judged)
                        ? ": " + new ElectionWinners(judged).text()
                        : "");
        return new VariantHeadline(MeasureText.of(judged, subject), noun, leftOut.orElse(""), "");
    }
}
