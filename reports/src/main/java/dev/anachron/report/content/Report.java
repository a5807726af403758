package dev.anachron.report.content;

import dev.anachron.report.Judged;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.scenario.Scenario;

import java.util.List;

/**
 * The content of a report.
 *
 * @param scenario the scenario
 * @param seed the seed
 * @param version Anachron's version
 * @param command the command that repeats the report
 * @param commandOfAll the command without its selection of variants
 * @param variants the variants that ran; the first is the scenario without changes
 * @param whole all variants of the scenario, even if they did not run; they decide the rows of the
 *     tables
 * @param sets the changes that the command makes to the scenario, each as {@code path=value}
 * @param jars the jars that the command was given
 * @param summary what the variants show
 * @param derived results that are computed when they are first needed
 */
public record Report(
        Scenario scenario,
        long seed,
        String version,
        String command,
        String commandOfAll,
        List<Judged> variants,
        List<Scenario.Variant> whole,
        List<String> sets,
        List<JarChecksum> jars,
        RunSummary summary,
        Derived<Report> derived) {

    public Report {
        variants = summary.applyTo(variants);
    }

    /** This report, for a command that makes these changes. */
    public Report withSets(List<String> changes) {
        return new Report(
                scenario,
                seed,
                version,
                command,
                commandOfAll,
                variants,
                whole,
                List.copyOf(changes),
                jars,
                summary,
                derived);
    }

    /** This report, if its variants were selected from these. */
    public Report among(List<Scenario.Variant> all) {
        return new Report(
                scenario,
                seed,
                version,
                command,
                commandOfAll,
                variants,
                all,
                sets,
                jars,
                summary,
                new Derived<>());
    }

    /** The variant that story, answer and first picture are about. */
    public Judged main() {
        return variants.get(summary.main());
    }

    /** The question, or else the scenario's name. */
    public String title() {
        return scenario.question().isEmpty() ? scenario.name() : scenario.question();
    }

    public boolean met() {
        return variants.stream()
                .allMatch(judged ->
                        !judged.refuted() && new Vacuity(judged).untested().isEmpty());
    }
}
