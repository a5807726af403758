package dev.anachron.page;

import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Violation;
import dev.anachron.check.measure.ReturnedItems;
import dev.anachron.history.Operation;
import dev.anachron.page.VariantView.Why;
import dev.anachron.picture.layout.TimeSpan;
import dev.anachron.picture.view.summary.PictureSubject;
import dev.anachron.picture.view.summary.PictureSubject.Feat;
import dev.anachron.picture.view.summary.PictureSubject.Kind;
import dev.anachron.picture.view.timeline.Highlights;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The decisive moment of a run that broke a promise.
 *
 * @param finding the verdict to show
 * @param wrong the operation that proves it, usually a read; null for none
 * @param missed the operation that it should have seen; null for none
 * @param atNanos the moment
 */
record Focus(
        Finding finding,
        @Nullable Operation wrong,
        @Nullable Operation missed,
        long atNanos) {
    /** The time shown before and after the proof. */
    private static final long MARGIN_NANOS = 300 * SimTime.MILLI;

    /**
     * If the missed operation is further away than this, it is left out, since the bars would be
     * too small.
     */
    private static final long LONGEST_NANOS = 900 * SimTime.MILLI;

    /** The decisive moment; empty if every promise was kept, or if no proof has a time. */
    static Optional<Focus> of(Judged judged) {
        return judged.shown().map(finding -> of(finding, judged));
    }

    /**
     * The violation that answers the scenario's question. If the variant's mark is good, only a
     * violation that the scenario expects is shown.
     */
    static Optional<Focus> of(Judged judged, Subject subject, VariantHeadline mark) {
        return of(judged, subject)
                .filter(focus ->
                        !mark.good() || judged.expectsBroken(focus.finding().checker()))
                .filter(focus -> !focus.isBareNumber(judged))
                .or(() -> incident(judged, subject).map(finding -> of(finding, judged)));
    }

    /** The number that the question is about, if it has a story. */
    static Optional<Focus> ofNumber(Judged judged, Subject subject) {
        return judged.explainedNumber(subject.name()).map(finding -> of(finding, judged));
    }

    /** An expectation such as "latency above 0 ms" counts as a broken limit, but there may be nothing to tell. */
    private boolean isBareNumber(Judged judged) {
        return isNumber(judged) && wrong == null && !judged.hasStory(finding);
    }

    /** Whether it is about a measure, not about a promise. */
    boolean isNumber(Judged judged) {
        return Findings.measured(judged, finding.checker()).isPresent();
    }

    /** Whether a promise broke or an error happened, as opposed to a wait or a cost. */
    boolean isError(Judged judged) {
        return !isNumber(judged) || Phrases.counts(finding.checker());
    }

    /** An outage or an abort, which answers "What happens?" although it breaks nothing. */
    static Optional<Finding> incident(Judged judged, Subject subject) {
        boolean open = subject.name().equals(Subject.OUTCOME);
        if (open && VariantHeadline.outageNanos(judged) > 0) {
            return judged.explainedNumber(Subject.OUTAGE);
        }
        return open || subject.name().equals("aborts")
                ? judged.explainedNumber("aborts")
                : Optional.empty();
    }

    /** The violation of the promise that the question is about, or else another one. */
    static Optional<Focus> of(Judged judged, Subject asked) {
        return Optional.ofNullable(judged.selected())
                .or(() -> select(judged, asked))
                .map(finding -> of(finding, judged));
    }

    static Optional<Finding> select(Judged judged, Subject asked) {
        Subject subject = asked.in(judged);
        String promise = Phrases.toldBy(subject.name());
        return Findings.named(judged, promise)
                .filter(finding -> judged.blame() == null) // the blame is about the main violation
                .filter(Findings::isProven)
                .or(() -> counted(judged, subject))
                .or(() -> graver(judged, subject))
                .or(() -> exceeded(judged, subject))
                .or(judged::mostTelling);
    }

    /** Whether the scenario or the command is about the main violation. */
    static boolean isAboutMain(Judged judged) {
        return judged.blame() != null
                || judged.mostTelling()
                        .filter(finding -> !judged.met() || judged.expectsBroken(finding.checker()))
                        .isPresent();
    }

    /** The limit that the question is about, if it is exceeded and has a story. */
    private static Optional<Finding> exceeded(Judged judged, Subject subject) {
        return judged.limits().stream()
                .filter(limit -> limit.checker().equals(subject.name()))
                .filter(limit -> !isAboutMain(judged) && judged.hasStory(limit))
                .findFirst();
    }

    /** The violation that the variant's card warns of, unless the scenario is about another one. */
    private static Optional<Finding> graver(Judged judged, Subject subject) {
        return isAboutMain(judged)
                ? Optional.empty()
                : Harm.besides(judged, subject.name())
                        .filter(Harm::isGrave)
                        .flatMap(harm -> Findings.named(judged, harm.promise())
                                .filter(Findings::isProven)
                                .or(() -> judged.explainedNumber(harm.subject())));
    }

    /**
     * The errors that the question is about, if no checker judges them. Another violation that concerns
     * one of them explains it better.
     */
    private static Optional<Finding> counted(Judged judged, Subject subject) {
        Set<Integer> errors = SimilarViolations.counted(judged.dossier(), subject.name());
        boolean told = !subject.name().equals(ReturnedItems.NAME)
                && judged.mostTelling()
                        .filter(finding -> judged.explains(finding))
                        .filter(finding -> judged.proof(finding).stream()
                                .anyMatch(one -> errors.contains(one.id())))
                        .isPresent();
        return told || errors.isEmpty()
                ? Optional.empty()
                : SimilarViolations.example(judged.dossier(), subject.name())
                        .map(example -> new Finding(
                                subject.name(),
                                subject.words(),
                                Verdict.invalid(
                                                errors.size() + " "
                                                        + Phrases.counted(
                                                                subject.name(), errors.size())
                                                        + ".",
                                                example)
                                        .with(new Violation.Exceeded(subject.name()))));
    }

    private static Focus of(Finding finding, Judged judged) {
        Operation wrong = judged.wrong(finding).orElse(null);
        return new Focus(
                finding,
                wrong,
                judged.violation(finding).counterpart().orElse(null),
                wrong == null
                        ? finding.verdict().evidence().get(0).atNanos()
                        : wrong.invokedNanos());
    }

    /**
     * Whether a read returned a newer value and a later read an older one, although the write
     * between them may not have been committed yet: a new-old inversion.
     */
    boolean inverted() {
        return wrong != null && wrong.isRead() && missed != null && missed.isRead();
    }

    /** The steps of the story; the evidence if there is none. */
    List<Evidence> steps(Judged judged) {
        List<Evidence> steps = judged.story(finding);
        return steps.isEmpty() ? finding.verdict().evidence() : steps;
    }

    /** The verdict in one line. That of a number names its subject itself. */
    String heading(Judged judged) {
        return (isNumber(judged) ? "" : finding.checker() + ": ")
                + finding.verdict().reason();
    }

    /** The stretch to enlarge. */
    TimeSpan span(long runNanos) {
        long to = wrong == null ? atNanos : Math.min(wrong.returnedNanos(), atNanos + MARGIN_NANOS);
        Operation before = missed;
        boolean near = before != null && atNanos - before.invokedNanos() <= LONGEST_NANOS;
        long from = near && before != null ? before.invokedNanos() : atNanos;
        return new TimeSpan(Math.min(from, to), to).widened(MARGIN_NANOS, runNanos);
    }

    /** The subject of the run's picture; without a focus, a run without an error. */
    static PictureSubject plot(
            Judged judged, @Nullable Focus focus, Why told, Subject asked, VariantHeadline mark) {
        Subject subject = asked.in(judged);
        if (SubjectSelector.ofWholeRun(subject)) {
            return PictureSubject.GOOD;
        }
        if (focus == null) {
            return SubjectSelector.typical(judged, subject);
        }
        Operation wrong = focus.wrong();
        if (wrong == null) {
            List<Feat> feats = SubjectSelector.feats(focus.finding());
            return feats.isEmpty()
                    ? SubjectSelector.typical(judged, subject)
                    : PictureSubject.of(feats);
        }
        long since = told.steps().isEmpty() ? 0 : told.steps().get(0).atNanos();
        Kind kind = SimilarViolations.kind(judged, focus, wrong);
        Operation missed = kind == Kind.IMPOSSIBLE ? contradicted(judged, focus) : focus.missed();
        // The number in the picture is the one in the mark, if both count the same errors.
        boolean counted = mark.wrong()
                && Phrases.counts(subject.name())
                && (Phrases.toldBy(subject.name()).equals(focus.finding().checker())
                        || kind == Kind.TWICE);
        // Of transactions that contradict each other, the last one that only reads shows it best.
        Operation last = kind == Kind.MIXED
                ? judged.proof(focus.finding()).stream()
                        .filter(Focus::onlyRead)
                        .max(Comparator.comparing(Operation::returnedNanos))
                        .orElse(wrong)
                : wrong;
        return new PictureSubject(
                kind,
                last.id(),
                missed == null ? -1 : missed.id(),
                since,
                counted ? mark.brief() : "");
    }

    /** The change with which a read cannot be reconciled. */
    private static @Nullable Operation contradicted(Judged judged, Focus focus) {
        return judged.proof(focus.finding()).stream()
                .filter(one -> one.ok() && !one.isRead())
                .findFirst()
                .orElse(null);
    }

    /** Whether a transaction committed and wrote nothing. */
    private static boolean onlyRead(Operation operation) {
        return operation.ok()
                && operation.value() instanceof Value.Actions done
                && done.actions().stream().noneMatch(one -> one.kind().writes());
    }

    /** The operations that the timelines of a run emphasise. */
    static Highlights highlights(Dossier dossier, @Nullable Focus focus) {
        SortedSet<Integer> stale = new TreeSet<>(SimilarViolations.of(dossier, focus));
        SortedMap<Integer, String> labels = new TreeMap<>();
        Highlights.Arrow arrow = null;
        if (focus != null && focus.wrong() != null) {
            Operation wrong = focus.wrong();
            stale.add(wrong.id());
            Operation missed = focus.missed();
            labels.put(wrong.id(), wrong.textWithoutClient() + (missed == null ? "" : ": old"));
            if (missed != null) {
                if (!missed.client().equals(wrong.client())) { // labels in one lane would collide
                    labels.put(missed.id(), missed.textWithoutClient() + ": missed");
                }
                arrow = new Highlights.Arrow(missed.id(), wrong.id());
            }
        }
        return new Highlights(stale, labels, arrow);
    }
}
