package dev.anachron.cli.search;

import dev.anachron.check.Verdict.Status;
import dev.anachron.cli.option.ScenarioArguments;
import dev.anachron.cli.terminal.Layout;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.report.Findings;
import dev.anachron.report.summary.Subjects;
import dev.anachron.run.VariantPromises;
import dev.anachron.run.bounded.BoundedRun;
import dev.anachron.run.bounded.Recording;
import dev.anachron.run.bounded.RunLimits;
import dev.anachron.run.bounded.RunResult;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.store.TraceStores;
import dev.anachron.subject.Subject;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * After a hunt or exploration that found nothing, prints the promises that it judged, and those
 * that an ordinary run of the scenario violates anyway.
 */
record SearchLimits(Terminal terminal, ScenarioArguments arguments) {
    /** The plain run must not take longer than a short search. */
    private static final RunLimits PLAIN_RUN_LIMITS = RunLimits.ofEvents(2_000_000);

    /**
     * Returns the promises that the plain run breaks and the search did not judge, the main one
     * first.
     */
    List<String> print(Collection<String> judged, Scenario scenario, Variant variant)
            throws IOException {
        Layout layout = Layout.wrapping(terminal);
        layout.line("Judged: " + (judged.isEmpty() ? "nothing" : String.join(", ", judged)) + ".");
        Optional<List<String>> broken = brokenByPlainRun(scenario, variant);
        List<String> unjudged = broken.orElse(List.of()).stream()
                .filter(promise -> !judged.contains(promise))
                .toList();
        List<String> missed =
                broken.orElse(List.of()).stream().filter(judged::contains).toList();
        boolean plainRunEnded = broken.isPresent();
        if (!plainRunEnded) {
            layout.line(
                    "A plain run judges more promises, but did not end soon enough to compare:");
        }
        if (!missed.isEmpty()) {
            layout.line(terminal.bad(
                    "Not found, but violated in a plain run: " + String.join(", ", missed) + "."));
        }
        if (!unjudged.isEmpty()) {
            layout.line(terminal.bad("Not judged, but violated in a plain run: "
                    + String.join(", ", unjudged) + "."));
        }
        if (!plainRunEnded || !missed.isEmpty() || !unjudged.isEmpty()) {
            boolean named = scenario.variants().size() > 1 || !arguments.variants.isEmpty();
            List<String> selected = named ? List.of(variant.name()) : List.of();
            terminal.line("  " + arguments.command("run", scenario.seed(), selected));
        }
        return unjudged;
    }

    private static Optional<List<String>> brokenByPlainRun(Scenario scenario, Variant variant)
            throws IOException {
        try (TraceStores stores = TraceStores.temporary()) {
            RunResult result = new BoundedRun(
                            variant.setup(),
                            scenario.seed(),
                            PLAIN_RUN_LIMITS,
                            new VariantPromises(variant))
                    .run(Recording.whole(stores));
            return Optional.ofNullable(result.judged())
                    .map(run -> Stream.concat(
                                    Subjects.brokenPromises(run, Subjects.of(scenario)).stream(),
                                    Findings.subjects(run.findings(), Status.INVALID).stream())
                            .map(Subject::key)
                            .distinct()
                            .toList());
        }
    }
}
