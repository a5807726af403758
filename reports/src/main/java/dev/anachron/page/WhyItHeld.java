package dev.anachron.page;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.invariant.Roles;
import dev.anachron.engine.Run;
import dev.anachron.explain.Explanation;
import dev.anachron.explain.Narrator;
import dev.anachron.explain.Path;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.page.VariantView.Parties;
import dev.anachron.page.VariantView.Reference;
import dev.anachron.page.VariantView.Step;
import dev.anachron.page.VariantView.Why;
import dev.anachron.picture.diagram.TimeSpan;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a promise held: with the operation that went wrong in another variant, or else with
 * the leader at that time and the answers to clients during faults.
 */
final class WhyItHeld {
    private static final int FEW = 2;
    private static final int LONGEST_CHANGES = 120;

    private final Judged judged;
    private final @Nullable Reference reference;
    private final List<Step> steps = new ArrayList<>();

    private WhyItHeld(Judged judged, @Nullable Reference reference) {
        this.judged = judged;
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
            return Why.NONE;
        }
        if (reference != null) {
            counterpart(reference);
        }
        if (steps.isEmpty()) {
            faults();
        }
        if (steps.isEmpty()) {
            decision();
        }
        if (steps.isEmpty()) {
            leaders(judged.run().simulatedNanos());
        }
        if (steps.isEmpty()) {
            tell(0, "No fault disturbed this run." + meanwhile(0, judged.run().simulatedNanos()));
        }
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

    /** The changes of this variant, or of the other one. */
    private String difference(String kept) {
        if (reference == null || !kept.equals(reference.finding().checker())) {
            return "";
        }
        Variant here = judged.variant();
        Variant there = reference.variant();
        String broke = " ‘" + there.name() + "’ "
                + (Phrases.counts(kept) ? "had such errors" : "broke this promise");
        if (!here.changes().isEmpty()) {
            return broke + "; different here: " + changes(here) + ".";
        }
        return broke + (there.changes().isEmpty() ? "." : ", with " + changes(there) + ".");
    }

    /** The changes; only their paths if there are many, since the page lists them in full above. */
    private static String changes(Variant variant) {
        String all = String.join("; ", variant.changes());
        return all.length() <= LONGEST_CHANGES
                ? all
                : variant.changes().stream()
                        .map(change -> change.substring(0, change.indexOf(": ")))
                        .collect(Collectors.joining(", "));
    }

    private void counterpart(Reference broken) {
        Operation wrong = broken.wrong();
        if (wrong == null) {
            leaders(broken.span().toNanos());
        } else if (wrong.isRead()) {
            operations()
                    .filter(o -> o.isRead() && o.client().equals(wrong.client()))
                    .filter(o -> o.returnedNanos() >= wrong.invokedNanos())
                    .limit(FEW)
                    .forEach(this::read);
        } else {
            operations()
                    .filter(o -> o.client().equals(wrong.client()))
                    .filter(o -> o.command().equals(wrong.command()))
                    .limit(1)
                    .forEach(change -> change(change, there(broken.variant(), wrong)));
            if (steps.isEmpty()) {
                rivals(wrong);
            }
        }
    }

    /** If the clients sent other commands here: all changes of the same object, if they are few. */
    private void rivals(Operation wrong) {
        List<Operation> changes = operations()
                .filter(o ->
                        !o.isRead() && o.command().key().equals(wrong.command().key()))
                .toList();
        if (changes.size() <= FEW) {
            changes.forEach(change -> change(change, ""));
        }
    }

    /** Tells which nodes made the first decision, if nodes decide. */
    private void decision() {
        List<Noted> decided = judged.run()
                .trace()
                .of(Noted.class)
                .filter(noted -> noted.fact() instanceof Fact.Chosen)
                .toList();
        if (decided.isEmpty()) {
            return;
        }
        Fact.Chosen first = (Fact.Chosen) decided.get(0).fact();
        List<Noted> alike = decided.stream()
                .filter(noted -> ((Fact.Chosen) noted.fact()).proposal().equals(first.proposal()))
                .toList();
        List<String> nodes =
                alike.stream().map(noted -> noted.node().name()).distinct().toList();
        Command command = first.command();
        tell(
                alike.get(alike.size() - 1).atNanos(),
                Texts.list(nodes) + (nodes.size() == 1 ? " decided: " : " decided the same: ")
                        + (command == null ? first.value().text() : command.text()) + ".");
    }

    private Stream<Operation> operations() {
        return judged.run().history().operations().stream();
    }

    private void read(Operation read) {
        String what = read.client() + " asked for " + read.command().key();
        if (read.ok()) {
            String how = served(read).map(fact -> " from " + fact.how().text()).orElse("");
            tell(
                    read,
                    what + ", and " + read.servedBy() + " answered" + how + ": "
                            + read.value().text() + "." + reason(read));
        } else {
            tell(
                    read,
                    what + " and waited in vain " + waited(read)
                            + ": rather no answer than one that may be wrong." + reason(read));
        }
    }

    /** The result of the same operation in the other variant. */
    private static String there(Variant variant, Operation wrong) {
        return wrong.ok()
                ? " In ‘" + variant.name() + "’ it was acknowledged after "
                        + SimTime.span(wrong.latencyNanos()) + "."
                : "";
    }

    private void change(Operation change, String there) {
        String what = change.client() + " asked for " + change.command().text();
        tell(
                change,
                what
                        + switch (change.outcome()) {
                            case OK ->
                                ", which was acknowledged after "
                                        + SimTime.span(change.latencyNanos()) + ".";
                            case FAIL ->
                                ", which was refused after " + SimTime.span(change.latencyNanos())
                                        + ".";
                            case INFO ->
                                " and waited in vain " + waited(change)
                                        + ". It was not told that it had been done.";
                        }
                        + reason(change)
                        + there);
    }

    /** What an operation had to wait for; empty if the trace shows nothing. */
    private String reason(Operation operation) {
        return reasons(Explanation.ofWait(operation, judged.dossier()));
    }

    /** What kept the nodes from acting in a stretch of time; empty if they did not say. */
    private String reason(long fromNanos, long toNanos) {
        return reasons(Explanation.restraints(judged.dossier(), fromNanos, toNanos));
    }

    private String reasons(List<Path> paths) {
        return paths.isEmpty()
                ? ""
                : paths.stream()
                        .map(new Narrator(judged.dossier())::clause)
                        .collect(Collectors.joining("; ", " Meanwhile ", "."));
    }

    private static String waited(Operation operation) {
        return operation.returnedNanos() == SimTime.NEVER
                ? "until the run ended"
                : "for " + SimTime.span(operation.latencyNanos()) + ", then it gave up";
    }

    private void tell(Operation operation, String text) {
        steps.add(new Step(
                TimeSpan.seconds(operation.invokedNanos()),
                operation.invokedNanos(),
                operation.id(),
                VariantView.Caption.NONE,
                text,
                Parties.of(Stream.concat(
                                Stream.of(operation.client()),
                                Stream.ofNullable(operation.servedBy()))
                        .toList())));
    }

    private void tell(long atNanos, String text) {
        steps.add(new Step(TimeSpan.seconds(atNanos), atNanos, -1, text));
    }

    /**
     * The fact that tells how the replica answered: the last one before the client had the answer.
     */
    private Optional<Fact.Served> served(Operation read) {
        return judged.run()
                .trace()
                .of(Noted.class)
                .filter(noted -> noted.atNanos() >= read.invokedNanos())
                .filter(noted -> noted.atNanos() <= read.returnedNanos())
                .filter(noted -> noted.node().equals(read.servedBy()))
                .map(Noted::fact)
                .filter(fact ->
                        fact instanceof Fact.Served served && served.client().equals(read.client()))
                .map(Fact.Served.class::cast)
                .reduce((earlier, later) -> later);
    }

    /** Tells which nodes were elected last before this moment. */
    private void leaders(long untilNanos) {
        List<Noted> elected = judged.run()
                .trace()
                .of(Noted.class)
                .filter(noted -> noted.atNanos() <= untilNanos && Roles.leads(noted.fact()))
                .toList();
        elected.stream()
                .skip(Math.max(0, elected.size() - FEW))
                .forEach(noted -> tell(
                        noted.atNanos(),
                        noted.node() + " became " + Roles.told((Fact.Role) noted.fact()) + "."));
    }

    /** Tells the first few faults, and the answers that clients got during each. */
    private void faults() {
        Run run = judged.run();
        List<FaultChanged> changes = run.trace().of(FaultChanged.class).toList();
        changes.stream().filter(FaultChanged::began).limit(FEW).forEach(begin -> {
            long end = changes.stream()
                    .filter(other -> !other.began() && other.fault() == begin.fault())
                    .mapToLong(FaultChanged::atNanos)
                    .filter(nanos -> nanos >= begin.atNanos())
                    .findFirst()
                    .orElse(run.simulatedNanos());
            String sentence = begin.description().sentence();
            tell(
                    begin.atNanos(),
                    (sentence.isEmpty() ? "A fault began: " + begin.what() + "." : sentence)
                            + reason(begin.atNanos(), end)
                            + meanwhile(begin.atNanos(), end));
        });
    }

    private String meanwhile(long fromNanos, long toNanos) {
        List<Operation> asked = operations()
                .filter(o -> o.invokedNanos() >= fromNanos && o.invokedNanos() < toNanos)
                .toList();
        if (asked.isEmpty()) {
            return "";
        }
        long answered = asked.stream().filter(Operation::ok).count();
        long unknown = asked.stream().filter(o -> o.outcome() == Outcome.INFO).count();
        long refused = asked.size() - answered - unknown;
        return " Of what clients asked for until it ended, " + answered + " of "
                + Texts.count(asked.size(), "operation") + " succeeded"
                + (refused == 0 ? "" : ", " + refused + " failed")
                + (unknown == 0 ? "" : ", " + unknown + " got no answer") + ".";
    }
}
