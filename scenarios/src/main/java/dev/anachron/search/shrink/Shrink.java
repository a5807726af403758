package dev.anachron.search.shrink;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.text.Narrator;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.Loaded;
import dev.anachron.load.SingleClients;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.program.process.LimitClock;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.story.Stories;
import dev.anachron.run.blame.Counterfactual;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;
import dev.anachron.subject.Subject;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the smallest scenario with the same kind of violation as a given run. */
public final class Shrink {
    /** Keys that describe the scenario or its results. */
    private static final List<String> DESCRIPTIVE_KEYS = List.of(
            "story", "about", "tags", "expect", "published", "parameters", "script", "base");

    private Shrink() {}

    /**
     * The limits of a search.
     *
     * @param runs the greatest number of runs
     * @param nanos the greatest time on the {@link LimitClock}
     * @param jobs the number of parallel runs, which does not affect the result
     */
    public record Budget(int runs, long nanos, int jobs) {}

    /** Decides whether a smaller scenario still fails. Several threads may ask it. */
    @FunctionalInterface
    public interface Test {
        boolean fails(Setup setup, long seed);
    }

    /** Receives the progress of the search. */
    public interface Watcher {
        /**
         * A scenario was tried.
         *
         * @param runs the number of tries so far
         * @param smallest the smallest scenario with the violation, as YAML
         */
        void tried(int runs, Supplier<String> smallest);
    }

    /**
     * The result.
     *
     * @param yaml the scenario
     * @param runs the number of runs that it took
     * @param complete whether the search was finished
     */
    public record Shrunk(String yaml, int runs, boolean complete) {}

    /** The name of a scenario's smallest form. */
    public static String name(String scenario) {
        return scenario + "-smallest";
    }

    /** Shrinks the scenario of a variant that broke a promise. */
    public static Shrunk of(
            Loaded loaded, Judged judged, Finding finding, Budget budget, Watcher watcher) {
        Shrunk shrunk = of(loaded, judged, finding, budget, watcher, setup -> true);
        EditableScenario longer = withAftermath(EditableScenario.of(shrunk.yaml()));
        boolean usable = judged.findings().contains(finding)
                && longer.setup()
                        .filter(setup -> sameFailure(judged, finding).fails(setup, longer.seed()))
                        .isPresent();
        return usable ? new Shrunk(longer.yaml(), shrunk.runs(), shrunk.complete()) : shrunk;
    }

    /**
     * Ends the faults where the run ended, and adds a second, so that with a remedy the last
     * request can still be answered.
     */
    private static EditableScenario withAftermath(EditableScenario smallest) {
        Setup setup = smallest.setup().orElseThrow();
        if (setup.script().isEmpty() || setup.endsWithReads() || Candidate.hasWorkloads(setup)) {
            return smallest;
        }
        EditableScenario longer = smallest.with(
                "duration", Quantities.durationText(setup.durationNanos() + SimTime.SECOND));
        for (int i = 0; i < setup.faults().size(); i++) {
            Setup.PlannedFault fault = setup.faults().get(i);
            long remainingNanos = setup.durationNanos() - fault.atNanos();
            EditableScenario ended = longer.withText(
                    "faults." + (i + 1) + ".for", Quantities.durationText(remainingNanos));
            // A fault that is over at once takes no length.
            if (fault.forNanos() > remainingNanos && ended.setup().isPresent()) {
                longer = ended;
            }
        }
        return longer;
    }

    private static Test sameFailure(Judged judged, Finding finding) {
        Counterfactual alike = Counterfactual.of(finding, judged).ofTheSameKind(judged);
        // The result must keep the fault of the story that a report tells.
        Counterfactual same = judged.selected() == null ? alike : alike.ofTheSameExtent(judged);
        List<Claim> story = new Stories(judged).claims(finding);
        return (setup, seed) -> same.withSeed(seed).isBrokenAsIn(story, setup);
    }

    /** Shrinks a failure among the set-ups that are allowed. */
    public static Shrunk of(
            Loaded loaded,
            Judged judged,
            Finding finding,
            Budget budget,
            Watcher watcher,
            Predicate<Setup> allowed) {
        Test same = sameFailure(judged, finding);
        return of(
                first(loaded, judged.variant(), finding.subject()),
                judged.setup(),
                (setup, seed) -> allowed.test(setup) && same.fails(setup, seed),
                budget,
                watcher);
    }

    /** Shrinks a scenario without variants and without a nemesis, whose set-up fails a test. */
    public static Shrunk of(
            EditableScenario draft, Setup setup, Test test, Budget budget, Watcher watcher) {
        String nodes = setup.cluster().nodes().stream()
                .filter(node -> !setup.cluster().shards().routers().contains(node))
                .map(NodeId::name)
                .collect(Collectors.joining(", ", "[", "]"));
        Candidate first = new Candidate(
                SingleClients.of(draft, setup).without("script").with("cluster.nodes", nodes),
                setup.script());
        Trying trying = new Trying(first, test, budget, watcher);
        new Shrinking(trying).run();
        return new Shrunk(trying.smallest().yaml(), trying.runs(), !trying.over());
    }

    /** The scenario with times that are as round as its failure allows. */
    public static EditableScenario rounded(EditableScenario draft, Test test, Budget budget) {
        Candidate first = new Candidate(
                draft.without("script"), draft.setup().orElseThrow().script());
        Trying trying = new Trying(first, test, budget, (runs, smallest) -> {});
        new Rounding(trying).run();
        return draft.rewritten(trying.smallest().yaml());
    }

    private static EditableScenario first(
            Loaded loaded, Scenario.Variant variant, Subject promise) {
        String yaml = Objects.requireNonNull(loaded.drawnYamls().get(variant.name()));
        EditableScenario frame = EditableScenario.of(yaml);
        for (String part : DESCRIPTIVE_KEYS) {
            frame = frame.without(part);
        }
        if (variant.expectations().stream()
                .noneMatch(expectation -> expectation.subject().equals(promise))) {
            frame = frame.without("question"); // it asked about something else
        }
        return frame.with("name", name(loaded.scenario().name()))
                .with("expect", expectation(variant, promise));
    }

    /** The expectation for the promise. One about a number keeps its bound as written. */
    private static String expectation(Scenario.Variant variant, Subject promise) {
        return variant.expectations().stream()
                .filter(expectation -> expectation.subject().equals(promise)
                        && expectation.demand().aboutNumber())
                .map(expectation ->
                        expectation.text().substring(promise.key().length() + 1).strip())
                .map(limit -> "{ " + promise.key() + ": \"" + limit + "\" }")
                .findFirst()
                .orElse("{ " + promise.key() + ": violated }");
    }

    /**
     * The story of a violation in a run with few events. Without a conclusion that explains it, the
     * verdict follows.
     */
    public static String story(Judged judged, Finding finding) {
        List<Claim> claims = new Stories(judged).claims(finding);
        boolean unexplained = claims.stream()
                .noneMatch(claim -> claim instanceof ConsensusClaim
                        || (claim instanceof Conclusion
                                && !(claim instanceof Conclusion.Unexplained)));
        return Stream.concat(
                        new Narrator(judged.dossier())
                                .sentences(claims).stream().map(Evidence::text),
                        Stream.of(finding.verdict().reason()).filter(reason -> unexplained))
                .distinct()
                .collect(Collectors.joining(" "));
    }
}
