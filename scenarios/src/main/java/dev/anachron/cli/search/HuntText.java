package dev.anachron.cli.search;

import dev.anachron.base.ControlCharacters;
import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.Enumerations;
import dev.anachron.cli.terminal.Layout;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.report.search.Doubt;
import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;
import dev.anachron.search.hunt.FailedRun;
import dev.anachron.search.hunt.Hunt;
import dev.anachron.search.hunt.HuntStatistics;
import dev.anachron.search.hunt.Unreached;
import dev.anachron.search.shrink.Specimen;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.StepRule;
import dev.anachron.trace.BrokenRule;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Prints the texts of a hunt: what it will vary, its statistics, the situations that no run
 * reached, and each finding with its smallest scenario.
 */
record HuntText(Terminal terminal, boolean details) {

    private static final int LABEL_WIDTH = 12;
    private static final int FEW_RUNS = 1_000;

    void begin(Scenario scenario, Scenario.Variant variant, Hunt hunt) {

        Setup setup = variant.setup();
        line("");
        line("Hunting in " + scenario.name()
                + (scenario.variants().size() > 1 ? ", variant " + variant.name() : "")
                + ", with seed " + scenario.seed() + ".");
        if (!setup.faults().isEmpty()
                || !setup.script().isEmpty()
                || !variant.drawn().isNothing()) {
            line("It draws its own faults and load, in place of those of the scenario.");
        }
        if (details) {
            printScope(hunt);
        }
        if (!hunt.unusableValues().isEmpty()) {
            line("It leaves out these free values, which are invalid here or weaken a promise: "
                    + ControlCharacters.escaped(String.join(", ", hunt.unusableValues())) + ".");
        }
        if (!hunt.unstated().isEmpty()) {
            line("The protocol does not promise these here, but 'expect' or --promise names them: "
                    + String.join(", ", hunt.unstated()) + ".");
        }
        terminal.out().flush();
    }

    private void printScope(Hunt hunt) {
        if (!hunt.operations().isEmpty()) {
            line("Clients also try "
                    + Enumerations.all(
                            hunt.operations().stream().map(Spelling::of).toList())
                    + ", which work without faults; --keep operations prevents that.");
        }
        if (!hunt.thresholds().isEmpty()) {
            line("It also changes " + Enumerations.all(hunt.thresholds())
                    + "; --keep thresholds prevents that.");
        }
        if (!hunt.unpromised().isEmpty()) {
            line("Not promised with these settings and levels, so judged only with --promise: "
                    + String.join(", ", hunt.unpromised()) + ".");
        }
    }

    void earlier(Path folder) {
        terminal.line(folder + " is from an earlier hunt.");
    }

    void statistics(HuntStatistics statistics, int findings) {
        line((findings == 0 ? "No finding" : Counts.of(findings, "finding"))
                + " in " + Counts.grouped(statistics.runs(), "run") + "."
                + (findings == 0 && statistics.runs() < FEW_RUNS
                        ? " That says little: many mistakes take thousands."
                        : ""));
        if (statistics.undecided() > 0) {
            field(
                    "undecided",
                    Counts.grouped(statistics.undecided(), "run")
                            + (statistics.undecided() == 1 ? " was" : " were")
                            + " too long, too hard for a checker, or ended by an exception");
        }
        if (statistics.runs() == 0 || !details) {
            return;
        }
        field(
                "nodes",
                statistics.sizes().stream().map(String::valueOf).collect(Collectors.joining(", ")));
        field(
                "faults",
                statistics.faults().isEmpty()
                        ? (statistics.undecided() > 0
                                ? "none had an effect in a run that ended"
                                : "none had an effect")
                        : counts(statistics.faults()));
        field(
                "covered",
                Digits.grouped(statistics.states()) + " states of the cluster, "
                        + Digits.grouped(statistics.operations()) + " operations, "
                        + Digits.grouped(statistics.events()) + " events");
        field(
                "tested",
                statistics.tested().isEmpty()
                        ? "nothing"
                        : "in so many runs: " + counts(statistics.tested()));
    }

    void unreached(Unreached gaps) {
        List<String> clauses = new ArrayList<>();
        gaps.situations().forEach(situation -> clauses.add(situation.absence()));
        if (!gaps.messages().isEmpty()) {
            clauses.add(ControlCharacters.escaped(Enumerations.all(gaps.messages()))
                    + (gaps.messages().size() == 1 ? " was" : " were") + " never sent");
        }
        if (!gaps.faults().isEmpty()) {
            clauses.add("no fault of these kinds had an effect: "
                    + Enumerations.all(
                            gaps.faults().stream().map(RandomFaultKind::text).toList()));
        }
        if (!gaps.rules().isEmpty()) {
            clauses.add("no step tested these rules, for lack of an occasion or of facts: "
                    + Enumerations.all(gaps.rules().stream().map(StepRule::text).toList()));
        }
        if (gaps.lacksRules()) {
            clauses.add(
                    "single steps were not checked, since the protocol declares no stepRules()");
        }
        for (int i = 0; i < clauses.size(); i++) {
            field(i == 0 ? "unreached" : "", clauses.get(i));
        }
    }

    void undecided(List<Doubt> doubts) {
        line(terminal.doubtful("Undecided") + ": " + Doubt.joined(doubts) + ".");
    }

    void found(FailedRun failedRun) {
        line("");
        line("Found in run " + Digits.grouped(failedRun.run()) + ": "
                + failedRun.symptom().title() + ".");
        if (failedRun.symptom().kind() == FailureSignature.Kind.RULE) {
            line("No promise that the hunt judges was violated in that run.");
        } else if (failedRun.symptom().kind() == FailureSignature.Kind.CONTRADICTION) {
            line(
                    "Its log cannot be judged. Either a fact is missing or wrong, or the node did not save what it noted.");
        }
        terminal.out().flush();
    }

    void foundAgain(FailedRun failedRun) {
        line("");
        line("Also in run " + Digits.grouped(failedRun.run()) + ": "
                + failedRun.symptom().title() + ".");
        line(
                "It differs from the findings above in its kinds of faults or its damage, so it may have another cause.");
    }

    void wrongStep(StepRule rule, BrokenRule step) {
        line(ControlCharacters.escaped(
                "In the scenario below, the first wrong step violates the rule " + rule.text()
                        + ". " + step.reason()));
    }

    void smallest(Specimen specimen, Path folder) {
        line("The smallest scenario for it has " + ShrinkCommand.size(specimen.judged()) + ":");
        line("");
        specimen.loaded().resolvedYaml().lines().forEach(line -> terminal.line("  " + line));
        line("");
        terminal.result(folder, true);
    }

    void aborted(FailedRun failedRun, Path file) {
        line(ControlCharacters.escaped(failedRun.symptom().reason()));
        terminal.line("Such a run has no page. Its scenario: " + file);
    }

    private static String counts(Map<String, Long> byName) {
        return byName.entrySet().stream()
                .map(entry -> entry.getKey() + " " + Digits.grouped(entry.getValue()))
                .collect(Collectors.joining(", "));
    }

    private void field(String label, String text) {
        Layout.wrapping(terminal).line(Layout.padded("  " + label, LABEL_WIDTH), text);
    }

    private void line(String text) {
        Layout.wrapping(terminal).line(text);
    }
}
