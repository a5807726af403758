package dev.anachron.page;

import dev.anachron.answer.AuthorTemplates;
import dev.anachron.base.CommandWords;
import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict.Status;
import dev.anachron.explain.Claim;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import dev.anachron.page.VariantView.Step;
import dev.anachron.page.VariantView.Why;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.script.Effects;
import dev.anachron.report.story.Stories;
import dev.anachron.report.text.Texts;
import dev.anachron.report.violation.Focus;
import dev.anachron.report.violation.Proof;
import dev.anachron.scenario.Told;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Trait;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The quiz on a variant: questions at which the player stops and lets the reader predict what
 * happens. They are the author's, or else one is derived from the run's decisive moment. The page
 * derives further ones from its film.
 */
public record Lesson(List<Question> questions) {
    /** A recorded history has no questions. */
    public static final Lesson NONE = new Lesson(List.of());

    private static final String YES = "Yes";
    private static final String NO = "No";
    private static final List<String> CHOICES = List.of(YES, NO);
    private static final long LEAD_NANOS = 2 * SimTime.MILLI;
    private static final long MAX_WAIT_NANOS = SimTime.seconds(1);

    public Lesson {
        questions = List.copyOf(questions);
    }

    /**
     * A question with its answer. {@code right} is the correct choice, and {@code own} is true if
     * the author wrote the question.
     *
     * @param stopNanos the time at which the question is asked; later events are still hidden
     * @param atNanos the time at which the answer is visible
     * @param operation the operation that the question is about; -1 for none
     * @param reveal the reason for the answer
     */
    public record Question(
            long stopNanos,
            long atNanos,
            int operation,
            String ask,
            List<String> choices,
            String right,
            String reveal,
            boolean own) {
        public Question {
            choices = List.copyOf(choices);
        }

        /** A question that the author did not write, and whose answer is yes or no. */
        private static Question derived(
                long stopNanos,
                long atNanos,
                int operation,
                String ask,
                String right,
                String reveal) {
            return new Question(stopNanos, atNanos, operation, ask, CHOICES, right, reveal, false);
        }
    }

    /**
     * The author's questions, if the variant met its expectations; otherwise one about the decisive
     * moment.
     */
    static Lesson of(
            Judged judged, @Nullable Focus focus, Why why, @Nullable Finding kept, Told told) {
        boolean isAsWritten = judged.variant().changes().isEmpty();
        String name = isAsWritten ? "" : judged.name();
        Optional<Question> decisive = decisiveQuestion(judged, focus, why, kept);
        List<Question> authorQuestions = told.questions().stream()
                .filter(question ->
                        question.variant().equals(name) && AuthorTemplates.bearsOut(judged))
                .map(question -> ofAuthor(question, judged, decisive))
                .toList();
        return authorQuestions.isEmpty()
                ? new Lesson(decisive.stream().toList())
                : new Lesson(authorQuestions.stream()
                        .map(question -> revealedInTime(question, authorQuestions))
                        .toList());
    }

    /**
     * The question with its answer shown in time for the next one, which would otherwise be given
     * away.
     */
    private static Question revealedInTime(Question question, List<Question> all) {
        long next = all.stream()
                .mapToLong(Question::stopNanos)
                .filter(stop -> stop > question.stopNanos())
                .min()
                .orElse(SimTime.NEVER);
        return next >= question.atNanos()
                ? question
                : new Question(
                        question.stopNanos(),
                        next,
                        -1,
                        question.ask(),
                        question.choices(),
                        question.right(),
                        question.reveal(),
                        true);
    }

    private static Question ofAuthor(
            Told.Question question, Judged judged, Optional<Question> decisive) {
        long stop = question.atNanos() >= 0
                ? question.atNanos()
                : decisive.map(Question::stopNanos).orElse(0L);
        Optional<Question> deciding = decisive.filter(asked -> asked.atNanos() > stop)
                .or(() -> judged.operations().stream()
                        .filter(operation -> operation.invokedNanos() >= stop)
                        .findFirst()
                        .map(operation -> aboutOperation(judged, operation, "")));
        boolean hasAnswerTime = question.decidedNanos() >= 0;
        long at = hasAnswerTime
                ? Math.min(question.decidedNanos(), judged.simulatedNanos())
                : deciding.map(Question::atNanos).orElse(defaultRevealNanos(judged, stop));
        Optional<Operation> ended = judged.operations().stream()
                .filter(operation -> hasAnswerTime
                        && operation.returnedNanos() > stop
                        && Math.abs(operation.returnedNanos() - at) <= SimTime.MILLI)
                .min(Comparator.comparingLong(
                        operation -> Math.abs(operation.returnedNanos() - at)));
        return new Question(
                stop < at ? stop : Math.max(0, at - LEAD_NANOS),
                ended.map(Operation::returnedNanos).orElse(at),
                (hasAnswerTime ? ended.map(Operation::id) : deciding.map(Question::operation))
                        .orElse(-1),
                question.ask(),
                question.choices(),
                question.right(),
                question.reason(),
                true);
    }

    private static long defaultRevealNanos(Judged judged, long stopNanos) {
        return Math.max(
                stopNanos + 1, Math.min(judged.simulatedNanos(), stopNanos + MAX_WAIT_NANOS));
    }

    private static Optional<Question> decisiveQuestion(
            Judged judged, @Nullable Focus focus, Why why, @Nullable Finding kept) {
        if (focus != null) {
            // If the story is about a measure or a slow answer, avoid asking about a violation.
            Operation wrong = focus.wrong();
            if (focus.isNumber(judged) && wrong == null) {
                return withoutStory(judged)
                        .or(() -> Optional.of(aboutViolation(judged, focus, why)));
            }
            boolean ofWait = focus.finding().subject().has(Trait.OF_WAITS);
            return Optional.of(
                    ofWait && wrong != null && wrong.ok() && wrong.isRead()
                            ? aboutOperation(
                                    judged, wrong, focus.finding().verdict().reason())
                            : aboutViolation(judged, focus, why));
        }
        return why.steps().stream()
                .min(Comparator.comparing(step -> step.operation() < 0))
                .map(step -> aboutKeptRun(judged, step, why, kept))
                .or(() -> withoutStory(judged));
    }

    /** For a run without a story, asks about an operation in its midst, or else about a promise. */
    private static Optional<Question> withoutStory(Judged judged) {
        List<Operation> operations = judged.operations();
        long from =
                judged.faults().stream().mapToLong(FaultReport::atNanos).min().orElse(0);
        return operations.stream()
                .filter(operation -> operation.invokedNanos() >= from)
                .findFirst()
                .or(() -> operations.stream().findFirst())
                .map(operation ->
                        aboutOperation(judged, operation, Texts.sentence(operation.text())))
                .or(() -> keptPromise(judged));
    }

    private static Optional<Question> keptPromise(Judged judged) {
        long endNanos = Math.max(1, judged.simulatedNanos());
        return judged.expectations().stream()
                .flatMap(met -> Findings.named(judged, met.expectation().subject()).stream())
                .filter(kept -> kept.verdict().status() == Status.VALID)
                .findFirst()
                .map(kept -> Question.derived(
                        0,
                        endNanos,
                        -1,
                        promise(kept),
                        YES,
                        Texts.sentence(kept.verdict().reason())));
    }

    /** The end of the story of a broken promise, or this moment if it is later. */
    private static long endOfViolation(Judged judged, Finding finding, long atNanos) {
        long lastClaimNanos = new Stories(judged)
                .claims(finding).stream()
                        .filter(claim -> !claim.isBesideStory())
                        .mapToLong(Claim::atNanos)
                        .max()
                        .orElse(0);
        long last = Math.max(
                atNanos, Math.max(lastClaimNanos, new Proof(judged, finding).brokenNanos()));
        return Math.min(last, Math.max(atNanos, judged.simulatedNanos()));
    }

    private static Question aboutViolation(Judged judged, Focus focus, Why why) {
        Finding finding = focus.finding();
        String reason = Texts.closed(finding.verdict().reason());
        Operation wrong = focus.wrong();
        if (wrong == null) {
            long at = Math.max(focus.atNanos(), 1);
            return Question.derived(
                    Math.max(0, at - LEAD_NANOS),
                    endOfViolation(judged, finding, at),
                    -1,
                    promise(finding),
                    NO,
                    reason);
        }
        boolean lost = finding.subject().is(Promise.DURABILITY) && wrong.ok();
        if (lost) {
            String last = why.steps().isEmpty() ? reason : why.steps().getLast().text();
            long stop = wrong.returnedNanos();
            return Question.derived(
                    stop,
                    endOfViolation(judged, finding, defaultRevealNanos(judged, stop)),
                    wrong.id(),
                    wrong.client().owner() + " receives the acknowledgement of its "
                            + CommandWords.owned(wrong.command()) + ". Will it last?",
                    NO,
                    last);
        }
        boolean ackedWrite = !wrong.isRead() && wrong.ok();
        long at = Math.max(
                wrong.invokedNanos() + 1, Math.min(wrong.returnedNanos(), judged.simulatedNanos()));
        String ofWrite = ackedWrite ? "Does it take effect?" : "Is it acknowledged?";
        String ask =
                requestSentence(wrong) + (wrong.isRead() ? "Does it get a right answer?" : ofWrite);
        long shownNanos = endOfViolation(judged, finding, at);
        return Question.derived(
                wrong.invokedNanos(), shownNanos, wrong.id(), ask, ackedWrite ? YES : NO, reason);
    }

    /** A question about a run without an error. */
    private static Question aboutKeptRun(
            Judged judged, Step step, Why why, @Nullable Finding kept) {
        if (step.operation() < 0) {
            return Question.derived(
                    step.atNanos(),
                    defaultRevealNanos(judged, step.atNanos()),
                    -1,
                    kept == null ? "" : promise(kept),
                    YES,
                    why.heading());
        }
        // Of the many steps of a transaction, the last one says how it ended.
        Step end = why.steps().stream()
                .filter(candidate ->
                        judged.hasTransactions() && candidate.operation() == step.operation())
                .reduce(step, (_, later) -> later);
        return aboutOperation(judged, judged.history().operation(step.operation()), end.text());
    }

    private static Question aboutOperation(Judged judged, Operation operation, String reveal) {
        long at = Math.min(
                operation.returnedNanos(), defaultRevealNanos(judged, operation.invokedNanos()));
        return Question.derived(
                operation.invokedNanos(),
                Math.max(at, operation.invokedNanos() + 1),
                operation.id(),
                requestSentence(operation) + "Does it get what it asked for?",
                Effects.areWhole(operation) ? YES : NO,
                reveal);
    }

    private static String requestSentence(Operation operation) {
        return operation.client().owner()
                + (operation.isRead()
                        ? " reads " + operation.command().key()
                        : " asks for " + CommandWords.named(operation.command()))
                + ". ";
    }

    /** {@code At most one node becomes leader in a term. Does this hold to the end?}. */
    private static String promise(Finding finding) {
        return Texts.closed(finding.definition()) + " Does this hold to the end?";
    }
}
