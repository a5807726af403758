package dev.anachron.report.story;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.Limit;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.check.clock.ClockSteps;
import dev.anachron.check.measure.Waits;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.story.Explanation;
import dev.anachron.explain.story.LargestBreach;
import dev.anachron.explain.text.Narrator;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Limits;
import dev.anachron.report.harm.ViolationRanking;
import dev.anachron.report.violation.Proof;
import dev.anachron.subject.Family;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Trait;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Chooses which findings of a variant get a story, the step-by-step explanation of how they came
 * about, and provides each story as claims and as sentences.
 */
public record Stories(Judged judged) {
    /** The promises whose violations clients can see. These always have a story. */
    private static final List<Subject> EXPLAINED = List.of(
            Promise.LINEARIZABLE,
            Promise.MONOTONIC_READS,
            Promise.DURABILITY,
            Promise.MUTUAL_EXCLUSION,
            Promise.NO_EXCEPTIONS);

    /**
     * The stories that were found so far, since answer, picture and transcript all ask for the same
     * ones.
     */
    private static final Question<Map<Verdict, List<Claim>>> STORIES =
            run -> new ConcurrentHashMap<>();

    /** Every finding with a story. */
    public List<Finding> explained() {
        List<Finding> told = Stream.concat(
                        judged.findings().stream().filter(this::explains), unanswered().stream())
                .toList();
        // Without expectations, the page is about whatever broke.
        return told.isEmpty() && judged.expectations().isEmpty()
                ? ViolationRanking.mostTelling(judged).stream().toList()
                : told;
    }

    /**
     * Whether a transcript explains the finding. This includes a promise that the variant is about.
     */
    public boolean explains(Finding finding) {
        return finding.verdict().status() == Verdict.Status.INVALID
                && (EXPLAINED.contains(finding.subject())
                        || judged.expectsBroken(finding.subject())
                        || judged.isUnmet(finding)
                        || IsolationChecker.judges(judged.history()));
    }

    /**
     * Lists the {@link Limits#brokenIn} with a story. An expected number has none if a broken
     * promise explains the run.
     */
    public List<Finding> unanswered() {
        boolean told = judged.findings().stream().anyMatch(this::explains);
        // A variant that fails tells all these stories, so the story behind its answer must be
        // among them.
        Stream<Finding> asked = Stream.ofNullable(judged.selected())
                .filter(finding -> judged.refuted()
                        && !judged.findings().contains(finding)
                        && finding.subject().equals(judged.asked()))
                .filter(finding -> !judged.variant().expects(finding.subject()));
        return Stream.concat(
                        asked,
                        Limits.brokenIn(judged).stream()
                                .filter(finding -> isAlwaysTold(finding)
                                        || ((judged.isUnmet(finding) || !(told || isQuick(finding)))
                                                && hasStory(finding))))
                .toList();
    }

    /** Whether the limit is about a latency so short that it needs no story. */
    private boolean isQuick(Finding limit) {
        return limit.subject().isIn(Family.LATENCY)
                && Waits.longestNanos(limit.subject(), judged.dossier()) < 20 * SimTime.MILLI;
    }

    private boolean isAlwaysTold(Finding limit) {
        return limit.subject().is(Measures.EMPTY_READS, Measures.BELATED_WRITES)
                || (judged.isUnmet(limit)
                        && !new Proof(judged, limit).operations().isEmpty())
                || (limit.subject().has(Trait.OF_WAITS)
                        && Waits.hasStory(limit.subject(), judged.dossier()));
    }

    /** Whether the trace shows how the finding came about. */
    public boolean hasStory(Finding finding) {
        return !judged.trace().events().isEmpty() && !claims(finding).isEmpty();
    }

    /** A number as a finding, whether or not it exceeds a limit; empty if it has no story. */
    public Optional<Finding> explainedNumber(Subject subject) {
        return Limits.brokenIn(judged).stream()
                .filter(limit -> limit.subject().equals(subject))
                .findFirst()
                .or(() -> subject instanceof Measure measure
                        ? Limits.broken(judged, zeroLimit(measure))
                        : Optional.empty())
                .filter(this::hasStory);
    }

    /** A limit that every cost above 0 exceeds, as does every number of which more is better. */
    private static Limit zeroLimit(Measure measure) {
        return new Limit(measure, measure.key(), number -> number == 0 && !measure.moreIsBetter());
    }

    /** The greatest violation of the promise, if the story is about the first one. */
    public Optional<Verdict.Evidence> largest(Finding finding) {
        return explains(finding)
                ? LargestBreach.of(
                                finding.verdict(),
                                new Proof(judged, finding).violation(),
                                judged.dossier())
                        .map(new Narrator(judged.dossier())::sentence)
                : Optional.empty();
    }

    /**
     * The story of the finding, step by step, and then the results of other runs; empty if there is
     * nothing to tell.
     */
    public List<Verdict.Evidence> steps(Finding finding) {
        List<Verdict.Evidence> steps = new Narrator(judged.dossier()).sentences(claims(finding));
        String reruns = steps.isEmpty() ? "" : new RerunSentences(judged, finding).all();
        if (reruns.isEmpty()) {
            return steps;
        }
        long lastNanos =
                steps.stream().mapToLong(Verdict.Evidence::atNanos).max().orElse(0);
        Verdict.Evidence last =
                new Verdict.Evidence(Verdict.Evidence.OTHER_RUNS, lastNanos, reruns);
        return Stream.concat(steps.stream(), Stream.of(last)).toList();
    }

    /** The steps of the story; the evidence if there is none. */
    public List<Verdict.Evidence> stepsOrEvidence(Finding finding) {
        List<Verdict.Evidence> steps = steps(finding);
        return steps.isEmpty() ? finding.verdict().evidence() : steps;
    }

    /**
     * The events of a coordination service's clients, or of logical clocks, as sentences; empty for
     * other runs, and if a finding's story has them.
     */
    public List<Verdict.Evidence> chronicle() {
        if (explained().stream()
                .anyMatch(finding -> Explanation.isAboutSessions(
                        new Proof(judged, finding).violation(), judged.dossier()))) {
            return List.of();
        }
        List<Verdict.Evidence> clockSteps = ClockSteps.of(judged.dossier());
        return clockSteps.isEmpty()
                ? new Narrator(judged.dossier()).sentences(Explanation.ofSessions(judged.dossier()))
                : clockSteps;
    }

    /** The story as data. */
    public List<Claim> claims(Finding finding) {
        List<Claim> all = judged.dossier()
                .answer(STORIES)
                .computeIfAbsent(
                        finding.verdict(), verdict -> Explanation.of(verdict, judged.dossier()));
        // The story of an overload has all earlier faults, since any of them may have begun it.
        RerunSentences reruns = new RerunSentences(judged, finding);
        if (!new Claims(all).has(Path.Queue.class)) {
            return all;
        }
        List<Claim> kept = new ArrayList<>(all);
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i) instanceof EventClaim.Fault fault && reruns.isHarmless(fault.event())) {
                // A claim about the leader only introduces the fault after it, so it is removed
                // too.
                kept.subList(i > 0 && all.get(i - 1) instanceof EventClaim.Led ? i - 1 : i, i + 1)
                        .clear();
            }
        }
        return List.copyOf(kept);
    }
}
