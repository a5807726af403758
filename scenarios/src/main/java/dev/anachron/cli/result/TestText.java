package dev.anachron.cli.result;

import dev.anachron.base.Counts;
import dev.anachron.cli.result.TestCommand.TestResult;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.result.JUnitXml.Outcome;
import dev.anachron.result.JUnitXml.Suite;
import dev.anachron.result.JUnitXml.Test;
import dev.anachron.result.TraceLine;
import dev.anachron.run.Judgement;
import dev.anachron.run.Shell;
import dev.anachron.run.Version;
import dev.anachron.run.replay.Regression.Changed;
import dev.anachron.run.replay.Regression.Compared;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Prints the results of tests, and converts them for build servers. */
final class TestText {
    static final String UPGRADING = "see 'Upgrading' in the manual";

    private final Terminal terminal;

    TestText(Terminal terminal) {
        this.terminal = terminal;
    }

    void print(TestResult results) {
        if (results.same()) {
            line(terminal.good("same") + "     " + results.name());
            return;
        }
        String word = results.broken().isEmpty() ? "differs  " : "broken   ";
        line(terminal.bad(word.strip()) + word.substring(word.strip().length()) + results.name());
        results.broken().forEach(problem -> line("  " + problem));
        for (Compared one : results.compared()) {
            if (!one.same()) {
                print(one);
            }
        }
        if (results.broken().isEmpty()) {
            if (!results.version().equals(Version.text())) {
                line("  Anachron " + results.version() + " kept it, this is " + Version.text()
                        + "; " + UPGRADING + ".");
            }
            line("  If that is as it should be, keep what comes out now:");
            Path folder = results.folder();
            line(Shell.command(
                            "    anachron run "
                                    + Shell.quoted(
                                            folder.resolve("scenario.yaml").toString()),
                            List.of(),
                            List.of())
                    + " --no-report --out RESULT");
            line("    anachron export-test RESULT --out " + Shell.quoted(folder.toString()));
        }
    }

    private void print(Compared one) {
        line("  " + terminal.bold(one.variant()) + ": " + run(one));
        details(one);
    }

    /** Explains a difference that {@code replay} found. */
    void explain(Compared one) {
        if (one.run() || one.parting().isPresent()) {
            line("  " + run(one));
        } else {
            line("  the result's trace shows no different event, or cannot be read");
        }
        details(one);
    }

    private void details(Compared one) {
        one.parting().ifPresent(new Partings(terminal, "then", "now")::print);

        one.verdicts().forEach(changed -> line("    " + sentence(changed)));
        one.numbers().forEach(changed -> line("    " + sentence(changed)));
    }

    private static String run(Compared one) {
        if (one.run()) {
            return "the same events, judged otherwise";
        }
        return one.parting()
                .map(parting -> "another run from " + TraceLine.instant(parting.atNanos())
                        + " on, after " + parting.event() + " identical events")
                .orElse("the events read the same, but the hashes differ: by how often random"
                        + " numbers were drawn, or by what the lines leave out");
    }

    private static String sentence(Changed changed) {
        String reason = changed.reason().isEmpty() ? "" : ": " + changed.reason();
        return changed.checker() + " " + Judgement.word(changed.then()) + " → "
                + Judgement.word(changed.now()) + reason;
    }

    void sum(List<TestResult> all) {
        long same = all.stream().filter(TestResult::same).count();
        line(Counts.of(all.size(), "test") + ", " + same + " the same");
    }

    /**
     * One suite per test. For each variant it has a test for the events and one for each verdict.
     */
    static List<Suite> suites(List<TestResult> all) {
        return all.stream()
                .map(results -> new Suite(
                        results.name(),
                        results.name().replace('/', '.').replace('\\', '.'),
                        tests(results)))
                .toList();
    }

    private static List<Test> tests(TestResult results) {
        if (!results.broken().isEmpty()) {
            return List.of(new Test("can be run", Outcome.ERROR, "", results.broken()));
        }
        List<Test> tests = new ArrayList<>();
        for (Compared one : results.compared()) {
            String events = one.variant() + ": the same events";
            tests.add(
                    one.run()
                            ? Test.passed(events)
                            : new Test(events, Outcome.FAILED, run(one), List.of()));
            String verdicts = one.variant() + ": the same verdicts";
            tests.add(
                    one.verdicts().isEmpty()
                            ? Test.passed(verdicts)
                            : new Test(
                                    verdicts,
                                    Outcome.FAILED,
                                    "",
                                    one.verdicts().stream()
                                            .map(TestText::sentence)
                                            .toList()));
        }
        return tests;
    }

    private void line(String text) {
        terminal.out().println(text);
    }
}
