package dev.anachron.answer;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.Violation;
import dev.anachron.check.measure.Outage;
import dev.anachron.explain.Claim;
import dev.anachron.explain.RollCall;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.copy.QuorumSets;
import dev.anachron.explain.evidence.Exchange;
import dev.anachron.explain.evidence.Safeguards;
import dev.anachron.explain.outage.OutageStory;
import dev.anachron.explain.text.Narrator;
import dev.anachron.explain.transaction.TransactionStories;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.content.Report;
import dev.anachron.report.script.Replies;
import dev.anachron.report.script.Steps;
import dev.anachron.report.summary.ShownRequests;
import dev.anachron.report.text.Texts;
import dev.anachron.report.violation.Focus;
import dev.anachron.report.violation.Proof;
import dev.anachron.scenario.Expectation;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the story of a variant that kept its promise. Its steps name the rule that a node followed
 * here but not in the main variant, which broke the promise, and what operations had to wait for.
 */
public final class WhyItHeld {

    private final Judged judged;
    private final Report report;

    /** The finding of the main variant; null for none. */
    private final @Nullable Focus mainFailure;

    private final Narrator narrator;
    private final List<Evidence> steps = new ArrayList<>();

    WhyItHeld(Judged judged, Report report) {
        this.judged = judged;
        this.report = report;
        this.narrator = new Narrator(judged.dossier());
        this.mainFailure = report.summary().focus(report.main()).orElse(null);
    }

    /**
     * Chooses the promise that the story is about: the one that another variant broke, or else one
     * of the scenario's. A tested promise comes before an untested one.
     */
    public static Optional<Finding> kept(Judged judged, Report report) {
        return Stream.of(
                        report.summary().focus(report.main()).stream()
                                .map(other -> other.finding().subject()),
                        Stream.of(report.summary().promise()),
                        judged.variant().expectations().stream().map(Expectation::subject))
                .flatMap(names -> names)
                .flatMap(name -> Findings.named(judged, name).stream())
                .filter(finding -> finding.verdict().status() == Status.VALID)
                .min(Comparator.comparing(finding -> !finding.verdict().tested()));
    }

    Story story() {
        VariantHeadline headline = VariantHeadline.of(judged, report.summary());
        Finding kept = kept(judged, report).orElse(null);
        if (kept == null) {
            return headline.value().isEmpty() || headline.good()
                    ? Story.NONE
                    : new Story("What happened", Texts.sentence(headline.text()), List.of());
        }
        String title = kept.verdict().tested() || headline.good() ? "Why it held" : "What happened";
        List<Claim> conflict =
                mainHasAnomaly() ? TransactionStories.ofConflict(judged.dossier()) : List.of();
        if (!conflict.isEmpty()) {
            return new Story(title, heading(kept, headline), narrator.sentences(conflict));
        }
        if (mainFailure != null) {
            Safeguards.firstDifference(judged.trace(), report.main().trace())
                    .ifPresent(path -> addStep("Unlike in ‘" + report.main().name() + "’, ", path));
        }
        ShownRequests.counterparts(judged, mainFailure).forEach(this::addStep);
        if (mainFailure == null) {
            QuorumSets.overlap(judged.dossier()).forEach(claim -> addStep("", claim));
        }
        if (steps.isEmpty()) {
            Safeguards.commonestRefusal(judged.trace()).ifPresent(path -> addStep("", path));
        }
        steps.sort(Comparator.comparingLong(Evidence::atNanos));
        Set<String> seenTexts = new TreeSet<>();
        steps.removeIf(step -> !seenTexts.add(step.text()));
        return new Story(title, heading(kept, headline), List.copyOf(steps));
    }

    /** Whether transactions interfered in the main variant, which an abort prevents. */
    private boolean mainHasAnomaly() {
        if (mainFailure == null || !judged.hasTransactions()) {
            return false;
        }
        Violation violation = new Proof(report.main(), mainFailure.finding()).violation();
        return violation instanceof Violation.Conflict
                || violation == Violation.Plain.MISSING_MONEY;
    }

    /**
     * The kept promise, or the number of errors if these are what went wrong in the other variant.
     */
    private String heading(Finding kept, VariantHeadline headline) {
        Subject broken =
                mainFailure == null ? Subject.NONE : mainFailure.finding().subject();
        boolean counted = headline.good() && broken.countsErrors();
        Subject subject = counted ? broken : kept.subject();
        return subject.key() + ": "
                + Texts.closed(counted ? headline.brief() : kept.verdict().reason())
                + difference(subject);
    }

    /** Names the variant that broke the promise. */
    private String difference(Subject kept) {
        if (mainFailure == null || !kept.equals(mainFailure.finding().subject())) {
            return "";
        }

        return " ‘" + report.main().name() + "’ "
                + (kept.countsErrors() ? "had such errors." : "violated this promise.");
    }

    private void addStep(String beginning, Claim path) {
        steps.add(new Evidence(
                -1, path.atNanos(), beginning + narrator.sentence(path).text(), List.of()));
    }

    private void addStep(Operation operation) {
        String after = SimTime.span(operation.latencyNanos());
        String end;
        if (operation.ok()) {
            end = operation.isRead()
                    ? ", and " + operation.servedBy() + " answered" + answerSource(operation) + ": "
                            + Value.brief(operation.value()) + "."
                    : ", which was acknowledged after " + after + ".";
        } else if (operation.outcome() == Outcome.FAIL && !operation.isRead()) {
            end = ", which was refused after " + after + ".";
        } else {
            Replies replies = Replies.to(operation, judged.dossier());
            String withheld = replies == Replies.NONE ? "answer" : "value";
            end = (replies == Replies.ONLY_REFUSALS ? " and was refused " : " and waited in vain ")
                    + (operation.returnedNanos() == SimTime.NEVER
                            ? "until the run ended"
                            : "for " + after + ", then it gave up")
                    + (operation.isRead()
                            ? ": rather no " + withheld + " than one that may be wrong."
                            : ". It received no acknowledgement.");
        }
        // The sentence tells how the operation ended, so the player must go that far.
        long endNanos = Math.min(operation.returnedNanos(), judged.dossier().endNanos());
        List<Claim> waits = new OutageStory(
                        new StoryBuilder(judged.dossier().part(operation)),
                        operation.client(),
                        new Interval(operation.invokedNanos(), endNanos),
                        Outage.Kind.ALL,
                        List.of())
                .stretches(false).stream()
                        .flatMap(longest -> longest.claims().stream())
                        .filter(RollCall.class::isInstance)
                        .limit(1)
                        .toList();
        String text = Steps.asked(operation)
                + end
                + (waits.isEmpty() ? "" : " " + narrator.paragraph(waits));
        List<NodeId> parties = Stream.concat(
                        Stream.of(operation.client()), Stream.ofNullable(operation.servedBy()))
                .map(NodeId::owner)
                .toList();
        steps.add(new Evidence(operation.id(), endNanos, text, parties));
    }

    /**
     * How the node says it found its answer, as " from …"; empty if it gave no account, or only a
     * list of the replicas' versions.
     */
    private String answerSource(Operation read) {
        Fact.Served served = Exchange.of(read, judged.trace()).account();
        return served == null || !served.heard().isEmpty()
                ? ""
                : " from " + served.how().prose();
    }
}
