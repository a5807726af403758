package dev.anachron.cli.result;

import dev.anachron.base.Counts;
import dev.anachron.cli.result.TestCommand.TestResult;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.result.JUnitXml.Outcome;
import dev.anachron.result.JUnitXml.Suite;
import dev.anachron.result.JUnitXml.Test;
import dev.anachron.result.TraceLine;
import dev.anachron.run.Shell;
import dev.anachron.run.Version;
import dev.anachron.run.replay.Regression.Change;
import dev.anachron.run.replay.Regression.VariantComparison;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Prints the results of {@code anachron test}, and converts them to JUnit suites for build servers.
 */
record TestText(Terminal terminal, boolean details) {
    static final String UPGRADING = "see 'Upgrading' in the manual";

    void print(TestResult result) {
        String word = result.same()
                ? (result.isVacuous()
                        ? terminal.doubtful("untested") + " "
                        : terminal.good("same") + "     ")
                : result.broken().isEmpty()
                        ? terminal.bad("differs") + "  "
                        : terminal.bad("broken") + "   ";
        terminal.line(word + result.name());
        result.broken().forEach(problem -> terminal.line("  " + problem));
        for (VariantComparison compared : result.compared()) {
            if (!compared.passes() || !result.version().equals(Version.text())) {
                outcome("  ", compared, result.folder());
            }
            compared.untested()
                    .forEach(expect -> terminal.line("  " + terminal.bold(compared.variant())
                            + ": nothing tested '" + expect + "'."));
        }
        if (result.broken().isEmpty() && !result.same()) {
            if (!result.version().equals(Version.text())) {
                terminal.line("  Anachron " + result.version() + " kept it, this is "
                        + Version.text() + "; " + UPGRADING + ".");
            }
            terminal.line("  If that is as it should be, keep what comes out now:");
            Path folder = result.folder();
            terminal.line("    " + Shell.onResult("run", folder) + " --no-report --out RESULT");
            terminal.line("    anachron export-test RESULT --out " + Shell.quoted(folder.toString())
                    + " --force");
        }
    }

    void outcome(String indent, VariantComparison compared, Path folder) {
        terminal.line(
                indent + terminal.bold(compared.variant()) + ": " + OutcomeText.sentence(compared));
        OutcomeText.search(compared, folder).ifPresent(command -> terminal.line(indent + command));
        if (details && !compared.passes()) {
            terminal.line(indent + "  " + events(compared));
            details(compared);
        }
    }

    private void details(VariantComparison compared) {
        compared.firstDifference().ifPresent(new Partings(terminal, "then", "now")::print);

        Stream.concat(compared.changedVerdicts().stream(), compared.changedNumbers().stream())
                .forEach(changed -> terminal.line("    " + sentence(changed)));
    }

    private static String events(VariantComparison compared) {
        if (compared.sameEvents()) {
            return "the same events, judged otherwise";
        }
        return compared.firstDifference()
                .map(parting -> "another run from " + TraceLine.instant(parting.atNanos())
                        + " on, after " + parting.event() + " identical events")
                .orElse(
                        "the hashes differ, but the stored trace shows no different event, or cannot be read");
    }

    private static String sentence(Change changed) {
        String reason = changed.reason().isEmpty() ? "" : ": " + changed.reason();
        return OutcomeText.change(changed) + reason;
    }

    void sum(List<TestResult> all) {
        long same = all.stream().filter(TestResult::same).count();
        terminal.line(Counts.of(all.size(), "test") + ", " + same + " the same"
                + (details || same == all.size() ? "" : "; --details shows the events"));
    }

    /**
     * Makes one suite per test. For each variant it has a test for the events, one for the
     * verdicts, and a skipped one per untested expectation.
     */
    static List<Suite> suites(List<TestResult> all) {
        return all.stream()
                .map(result -> new Suite(
                        result.name(),
                        result.name().replace('/', '.').replace('\\', '.'),
                        tests(result)))
                .toList();
    }

    private static List<Test> tests(TestResult result) {
        if (!result.broken().isEmpty()) {
            return List.of(new Test("can be run", Outcome.ERROR, "", result.broken()));
        }
        List<Test> tests = new ArrayList<>();
        for (VariantComparison compared : result.compared()) {
            String events = compared.variant() + ": the same events";
            tests.add(
                    compared.sameEvents()
                            ? Test.passed(events)
                            : new Test(events, Outcome.FAILED, events(compared), List.of()));
            String verdicts = compared.variant() + ": the same verdicts";
            tests.add(
                    compared.changedVerdicts().isEmpty()
                            ? Test.passed(verdicts)
                            : new Test(
                                    verdicts,
                                    Outcome.FAILED,
                                    "",
                                    compared.changedVerdicts().stream()
                                            .map(TestText::sentence)
                                            .toList()));
            compared.untested()
                    .forEach(expect -> tests.add(new Test(
                            compared.variant() + ": " + expect,
                            Outcome.SKIPPED,
                            "untested",
                            List.of())));
        }
        return List.copyOf(tests);
    }
}
