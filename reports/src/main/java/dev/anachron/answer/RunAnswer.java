package dev.anachron.answer;

import dev.anachron.answer.Answer.Part;
import dev.anachron.base.ControlCharacters;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.comparison.Outcome;
import dev.anachron.comparison.ResultTables;
import dev.anachron.history.Operation;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.report.contrast.ComparedSubject;
import dev.anachron.report.election.ElectionAttempt;
import dev.anachron.report.election.ElectionWinners;
import dev.anachron.report.election.StagedElections;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.script.Steps;
import dev.anachron.report.summary.Lead;
import dev.anachron.report.summary.VariantSummary;
import dev.anachron.report.text.Texts;
import dev.anachron.subject.Family;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Trait;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Derives the answer from a run's results, without the author's sentences. It describes the main
 * variant, whose story is told, and then the variant that differs most from it on the subject.
 */
final class RunAnswer {
    private static final int ATTEMPTS_AT_MOST = 2;

    private final Report report;
    private final ResultTables tables;
    private final Outcome mainOutcome;

    RunAnswer(Report report) {
        this.report = report;
        this.tables = ResultTables.of(report);
        this.mainOutcome = tables.outcomes().get(report.summary().main());
    }

    List<Part> parts() {
        VariantSummary shown = report.summary().variant(report.main());
        // The winners of all variants of a staged election share a sentence.
        Optional<Outcome> contrast = tables.contrast(tables.outcomes(), mainOutcome)
                .filter(_ -> shown.lead() != Lead.ATTEMPTS);
        boolean isAboutCost =
                ComparedSubject.shown(report, report.main()).status() == Status.UNKNOWN;
        VariantWords main = words(
                mainOutcome,
                new AnswerCauses(report.main(), shown).text(),
                contrast.filter(_ -> isAboutCost)
                        .map(other -> prices(mainOutcome, other))
                        .orElse(Prices.NONE));
        List<String> sentences = new ArrayList<>(sentences(mainOutcome, main));
        contrast.ifPresent(other ->
                sentences.addAll(sentences(other, words(other, "", prices(other, mainOutcome)))));
        boolean onlyRepeatsTable = !tables.isAsked()
                && report.summary().nothingBroke()
                && main.cause().isEmpty()
                && shown.lead() == Lead.SUBJECT;
        return IntStream.range(0, sentences.size())
                .mapToObj(i -> new Part(
                        (i == 0 ? "" : " ") + sentences.get(i),
                        onlyRepeatsTable ? Part.TABLE : i == 0 && shown.wrong() ? "wrong" : ""))
                .toList();
    }

    private Judged judged(Outcome outcome) {
        return report.variants().get(outcome.setting().index());
    }

    private Prices prices(Outcome own, Outcome other) {
        return tables.requests().rows().isEmpty()
                ? Prices.ofSteps(judged(own), judged(other))
                : Prices.of(tables, own.setting(), other.setting());
    }

    private VariantWords words(Outcome outcome, String cause, Prices prices) {
        Judged judged = judged(outcome);
        VariantSummary shown = ComparedSubject.shown(report, judged);
        Optional<Subject> harm = VariantWords.otherHarm(
                outcome.harmsBeyond(mainOutcome), shown.subject(), shown.status(), prices);
        String other = harm.map(subject -> ResultSentences.clause(judged, subject))
                .or(() -> ResultSentences.reservation(judged, shown))
                .orElse("");
        // The cause of an outage must not seem to explain a promise that held.
        boolean causeOfHarm = !cause.isEmpty()
                && shown.lead() == Lead.OUTAGE
                && !shown.subject().has(Trait.OF_WAITS);
        return new VariantWords(
                resultClauses(judged, shown, outcome.equals(mainOutcome)),
                causeOfHarm ? "" : cause,
                causeOfHarm
                        ? Texts.closed(ResultSentences.clause(judged, Measures.OUTAGE)) + " "
                                + cause
                        : other,
                prices,
                isGood(outcome, shown));
    }

    /**
     * Whether the result is good, so that a harm or a price follows with "but". An error that is
     * only smaller is not good, nor is an untested promise.
     */
    private boolean isGood(Outcome outcome, VariantSummary shown) {
        Subject subject = shown.subject();
        if (shown.status() != Status.UNKNOWN) {
            return !shown.wrong()
                    && ResultSentences.promise(judged(outcome), subject).stream()
                            .allMatch(finding -> finding.verdict().tested());
        }
        return (subject.isIn(Family.STALENESS) || subject.is(Measures.OUTAGE))
                ? outcome.cost(subject) == 0
                : outcome.cost(subject) < mainOutcome.cost(subject);
    }

    /**
     * The clauses on a variant's result. Those on staged elections and on a script's steps come
     * first.
     */
    private List<String> resultClauses(Judged judged, VariantSummary shown, boolean isMain) {
        List<String> clauses = new ArrayList<>();
        boolean staged = shown.lead() == Lead.ATTEMPTS || shown.lead() == Lead.LAST_STEP;
        if (staged && StagedElections.areStaged(judged)) {
            clauses.addAll(attempts(judged));
        }
        if (staged && !Steps.operations(judged).isEmpty()) {
            Steps.outcomes(judged).stream().limit(isMain ? 2 : 1).forEach(clauses::add);
        }
        if (clauses.isEmpty() || tables.isAsked() || shown.wrong()) {
            clauses.add(ResultSentences.clause(judged, shown.subject())
                    + ResultSentences.unobserved(judged, shown.subject()));
        }
        if (isMain && !staged && !tables.isAsked() && report.summary().nothingBroke()) {
            absentHarms().ifPresent(clauses::addFirst);
        }
        return clauses;
    }

    /**
     * Says that no read was stale or no write was lost, since a question without {@code about} may
     * be about any harm.
     */
    private Optional<String> absentHarms() {
        return Stream.of(Measures.STALE_READS, Measures.LOST_WRITES)
                .filter(harm -> report.variants().stream()
                        .allMatch(variant -> harm.is(Measures.LOST_WRITES)
                                ? Harm.lostNothing(variant)
                                : Findings.number(variant, harm) == 0
                                        && variant.history().reads().anyMatch(Operation::ok)))
                .map(harm -> ResultSentences.clause(report.main(), harm))
                .reduce((joined, next) -> joined + ", and " + next);
    }

    private List<String> attempts(Judged judged) {
        ElectionWinners winners = new ElectionWinners(judged);
        String others = ElectionWinners.ofEach(report.variants().stream()
                .filter(variant -> !variant.equals(judged))
                .toList());
        String variantsWord = report.variants().size() == 2 ? "variant, " : "variants, ";
        return others.isEmpty()
                ? winners.withAttempts(ATTEMPTS_AT_MOST)
                : List.of(winners.withVotes(), "in the other " + variantsWord + others);
    }

    /**
     * A variant's words as sentences. A cause, or a clause on an election, may begin with a node's
     * name, which a capital would change.
     */
    private List<String> sentences(Outcome outcome, VariantWords words) {
        Judged judged = judged(outcome);
        // An author's name for a variant, such as 'read-committed', may no longer describe it.
        String change = SetUpLine.change(report, judged);
        String opening = SettingNames.opening(tables, outcome.setting());
        if (!opening.isEmpty() && !change.isEmpty()) {
            opening += " with your change (" + ControlCharacters.escaped(change) + ")";
        }
        List<ElectionAttempt> attempts = StagedElections.attempts(judged);
        Predicate<String> keepsCase = text -> text.equals(words.cause())
                || attempts.stream()
                        .anyMatch(attempt -> text.startsWith(attempt.candidate().name() + " "));
        return words.sentences(opening).stream()
                .map(text -> keepsCase.test(text) ? Texts.closed(text) : Texts.sentence(text))
                .toList();
    }
}
