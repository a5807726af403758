package dev.anachron.cli.result;

import dev.anachron.base.Enumerations;
import dev.anachron.result.ResultFiles;
import dev.anachron.run.Judgement;
import dev.anachron.run.Shell;
import dev.anachron.run.replay.FailureStatus;
import dev.anachron.run.replay.Regression;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says in one line whether the failure of a stored run still occurs. */
final class OutcomeText {
    private OutcomeText() {}

    /**
     * Compares a repeated run with the stored one, for example:
     * {@code Other events, but linearizable is still violated.}
     */
    static String sentence(Regression.VariantComparison compared) {
        FailureStatus failure = compared.failure();
        List<String> clauses = new ArrayList<>();
        failure.still().stream().limit(1).forEach(name -> clauses.add(name + " is still violated"));
        clause(failure.gone(), "no longer violated").ifPresent(clauses::add);
        clause(failure.undecided(), "now undecided").ifPresent(clauses::add);
        clause(failure.added(), "violated in this run").ifPresent(clauses::add);
        boolean sameOutcome = failure.gone().isEmpty()
                && failure.undecided().isEmpty()
                && failure.added().isEmpty();
        boolean nothingFailed = clauses.isEmpty();
        if (nothingFailed) {
            clauses.add("still no promise is violated");
        }
        compared.changedVerdicts().stream()
                .filter(verdict -> sameOutcome)
                .map(OutcomeText::change)
                .forEach(clauses::add);
        // The failure may have been an outage, and equal events with other numbers mean a corrected
        // measure.
        compared.changedNumbers().stream()
                .filter(number -> nothingFailed || compared.sameEvents())
                .map(OutcomeText::change)
                .forEach(clauses::add);
        return (compared.sameEvents() ? "The same events" : "Other events")
                + (compared.sameEvents() == sameOutcome ? ", and " : ", but ")
                + String.join("; ", clauses)
                + ".";
    }

    private static Optional<String> clause(List<String> names, String state) {
        String subject = names.size() <= 2 ? Enumerations.all(names) : Enumerations.first(1, names);
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(subject + (names.size() == 1 ? " is " : " are ") + state);
    }

    static String change(Regression.Change changed) {
        return changed.subject() + " " + Judgement.word(changed.then()) + " → "
                + Judgement.word(changed.now());
    }

    /** The line with the command that looks for a failure that is gone. */
    static Optional<String> search(Regression.VariantComparison compared, Path folder) {
        String scenario = folder.resolve(ResultFiles.SCENARIO).toString();
        return compared.sameEvents() || compared.failure().gone().isEmpty()
                ? Optional.empty()
                : Optional.of("  To look for it with other seeds: "
                        + sweep(scenario, compared.variant(), List.of()));
    }

    static String sweep(String scenario, String variant, List<String> sets) {
        return Shell.command(
                "anachron sweep " + Shell.quoted(scenario) + " --seeds 1..200",
                List.of(variant),
                sets);
    }
}
