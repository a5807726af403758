package dev.anachron.report;

import dev.anachron.report.content.Derived;
import dev.anachron.report.content.Report;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.scenario.Scenario;

import java.util.List;

/** Reports for tests. */
public final class Reports {
    private Reports() {}

    /** A report whose command changes nothing, and selects no variants. */
    public static Report of(
            Scenario scenario, long seed, String version, String command, List<Judged> variants) {
        return new Report(
                scenario,
                seed,
                version,
                command,
                command,
                variants,
                scenario.variants(),
                List.of(),
                List.of(),
                RunSummary.of(scenario, variants),
                new Derived<>());
    }
}
