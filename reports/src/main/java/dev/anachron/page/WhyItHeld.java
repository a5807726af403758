package dev.anachron.page;

import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict.Status;
import dev.anachron.explain.Claim;
import dev.anachron.explain.RollCall;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.copy.QuorumSets;
import dev.anachron.explain.evidence.Exchange;
import dev.anachron.explain.evidence.Safeguards;
import dev.anachron.explain.outage.OutageStory;
import dev.anachron.explain.text.Narrator;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.page.VariantView.Reference;
import dev.anachron.page.VariantView.Step;
import dev.anachron.page.VariantView.Why;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Phrases;
import dev.anachron.report.Steps;
import dev.anachron.report.Texts;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a promise held: by the rule that a node followed here and not in the variant that broke it, and by what an
 * operation had to wait for.
 */
final class WhyItHeld {
    private static final int FEW = 2;

    private final Judged judged;
    private final @Nullable Reference reference;
    private final Narrator narrator;
    private final List<Step> steps = new ArrayList<>();

    private WhyItHeld(Judged judged, @Nullable Reference reference) {
        this.judged = judged;
        this.narrator = new Narrator(judged.dossier());
        this.reference = reference;
    }

    /**
     * The story of a variant without a violation.
     *
     * @param reference the violation in another variant; null for none
     * @param promise the promise that the scenario is about
     * @param mark the variant's answer to the question
     */
    static Why why(
            Judged judged, @Nullable Reference reference, String promise, VariantHeadline mark) {
        return new WhyItHeld(judged, reference).why(promise, mark);
    }

    /** The promise that the story is about: the one that another variant broke, or else the scenario's. */
    static Optional<Finding> kept(Judged judged, @Nullable Reference reference, String asked) {
        return Stream.concat(
                        Stream.ofNullable(reference)
                                .map(other -> other.finding().checker()),
                        Stream.of(asked))
                .flatMap(name -> Findings.named(judged, name).stream())
                .filter(finding -> finding.verdict().status() == Status.VALID)
                .findFirst();
    }

    private Why why(String asked, VariantHeadline mark) {
        Finding kept = kept(judged, reference, asked).orElse(null);
        if (kept == null) {
            return mark.value().isEmpty() || mark.good()
                    ? Why.NONE
                    : new Why("What happened", Texts.sentence(mark.text()), List.of());
        }
        if (reference != null) {
            Safeguards.firstDifference(
                            judged.run().trace(), reference.judged().run().trace())
                    .ifPresent(path -> tell(
                            "Unlike in ‘" + reference.judged().variant().name() + "’, ", path));
        }
        examples().forEach(this::tell);
        if (reference == null) {
            QuorumSets.overlap(judged.dossier()).forEach(claim -> tell("", claim));
        }
        if (steps.isEmpty()) {
            Safeguards.commonestRefusal(judged.run().trace()).ifPresent(path -> tell("", path));
        }
        steps.sort(Comparator.comparingLong(Step::atNanos));
        Set<String> said = new TreeSet<>();
        steps.removeIf(step -> !said.add(step.text()));
        return new Why("Why it held", heading(kept, mark), List.copyOf(steps));
    }

    /** The kept promise, or the number of errors if these are what went wrong in the other variant. */
    private String heading(Finding kept, VariantHeadline mark) {
        String broken = reference == null ? "" : reference.finding().checker();
        boolean counted = mark.good() && Phrases.counts(broken);
        String checker = counted ? broken : kept.checker();
        return checker + ": "
                + Texts.closed(counted ? mark.brief() : kept.verdict().reason())
                + difference(checker);
    }

    /** How this variant differs from the one that broke the promise. */
    private String difference(String kept) {
        if (reference == null || !kept.equals(reference.finding().checker())) {
            return "";
        }

        Variant there = reference.judged().variant();
        String broke = " ‘" + there.name() + "’ "
                + (Phrases.counts(kept) ? "had such errors" : "broke this promise");
        String different = Distinction.between(judged, reference.judged()).text();
        return broke + (different.isEmpty() ? "" : "; different here: " + different) + ".";
    }

    /** The counterparts of the operation that went wrong in the other variant; or else the first change since the first fault. */
    private List<Operation> examples() {
        List<Operation> all = judged.run().history().operations();
        Operation wrong = reference == null ? null : reference.wrong();
        long faultNanos = judged.dossier().timeline().faults().stream()
                .mapToLong(Span::fromNanos)
                .findFirst()
                .orElse(0);
        Stream<Operation> counterparts = wrong == null
                ? Stream.empty()
                : all.stream()
                        .filter(one -> one.client().equals(wrong.client()))
                        .filter(one -> wrong.isRead()
                                ? one.isRead() && one.returnedNanos() >= wrong.invokedNanos()
                                : one.command().equals(wrong.command()))
                        .limit(wrong.isRead() ? FEW : 1);
        List<Operation> found = counterparts.toList();
        return !found.isEmpty()
                ? found
                : all.stream()
                        .min(Comparator.comparing(Operation::isRead)
                                .thenComparing(one -> one.returnedNanos() < faultNanos))
                        .stream()
                        .toList();
    }

    private void tell(String beginning, Claim path) {
        steps.add(
                Step.of(path.atNanos(), -1, beginning + narrator.sentence(path).text(), List.of()));
    }

    private void tell(Operation operation) {
        String after = SimTime.span(operation.latencyNanos());
        String end;
        if (operation.ok()) {
            end = operation.isRead()
                    ? ", and " + operation.servedBy() + " answered" + how(operation) + ": "
                            + Value.brief(operation.value()) + "."
                    : ", which was acknowledged after " + after + ".";
        } else if (operation.outcome() == Outcome.FAIL && !operation.isRead()) {
            end = ", which was refused after " + after + ".";
        } else {
            end = " and waited in vain "
                    + (operation.returnedNanos() == SimTime.NEVER
                            ? "until the run ended"
                            : "for " + after + ", then it gave up")
                    + (operation.isRead()
                            ? ": rather no answer than one that may be wrong."
                            : ". It was not told that it had been done.");
        }
        List<Claim> waits = new OutageStory(
                        new StoryBuilder(judged.dossier().part(operation)),
                        operation.client(),
                        new Interval(
                                operation.invokedNanos(),
                                Math.min(
                                        operation.returnedNanos(),
                                        judged.dossier().endNanos())))
                .stretches(false).stream()
                        .flatMap(longest -> longest.claims().stream())
                        .filter(RollCall.class::isInstance)
                        .limit(1)
                        .toList();
        steps.add(Step.of(
                operation.invokedNanos(),
                operation.id(),
                Steps.asked(operation)
                        + end
                        + (waits.isEmpty() ? "" : " " + narrator.paragraph(waits)),
                Stream.concat(
                                Stream.of(operation.client()),
                                Stream.ofNullable(operation.servedBy()))
                        .toList()));
    }

    /** The node's own account of its answer, unless that is a list of the replicas' versions. */
    private String how(Operation read) {
        Fact.Served served = Exchange.of(read, judged.run().trace()).account();
        return served == null || !served.heard().isEmpty()
                ? ""
                : " from " + served.how().prose();
    }
}
