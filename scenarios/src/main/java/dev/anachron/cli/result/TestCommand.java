package dev.anachron.cli.result;

import dev.anachron.cli.option.ForceArgument;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.yaml.Problem;
import dev.anachron.observation.SimulationException;
import dev.anachron.result.DamagedResultException;
import dev.anachron.result.JUnitXml;
import dev.anachron.result.KeptTest;
import dev.anachron.result.WholeFile;
import dev.anachron.run.replay.Regression;
import dev.anachron.run.replay.Regression.VariantComparison;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code anachron test}: repeats all runs that were kept as tests, and compares the results. */
@Command(
        name = "test",
        description = "Runs every test in a folder and its subfolders, and reports every"
                + " difference.")
public final class TestCommand extends Subcommand {
    @Parameters(
            paramLabel = "DIR",
            arity = "0..1",
            defaultValue = "tests",
            description = "A folder with tests; tests by default.")
    Path folder;

    @Option(
            names = "--junit",
            paramLabel = "FILE",
            description = "Write the outcome as JUnit XML, too, for a build server.")
    @Nullable
    Path junit;

    @Option(names = "--details", description = "Print the first different events, too.")
    boolean details;

    /**
     * The result of a test.
     *
     * @param name the test's path within the folder of all tests
     * @param version the version of Anachron that wrote the test
     * @param compared the comparisons by variant; empty if the test could not be run
     * @param broken the reason why it could not be run; empty if it was
     */
    record TestResult(
            String name,
            Path folder,
            String version,
            List<VariantComparison> compared,
            List<String> broken) {
        boolean same() {
            return broken.isEmpty() && compared.stream().allMatch(VariantComparison::passes);
        }

        boolean isVacuous() {
            return compared.stream().anyMatch(variant -> !variant.untested().isEmpty());
        }
    }

    @Mixin
    ForceArgument force;

    @Override
    public Integer call() throws Exception {
        List<Path> tests = KeptTest.in(folder);
        WholeFile file = junit == null ? null : force.file(junit, JUnitXml.BEGINNING);
        if (tests.isEmpty()) {
            throw new DamagedResultException(folder
                    + ": has no test; 'anachron export-test RESULT --out " + folder
                    + "/NAME' puts one there");
        }
        TestText text = new TestText(terminal(), details);
        List<TestResult> all = new ArrayList<>();
        for (Path test : tests) {
            all.add(run(test));
            text.print(all.getLast());
        }
        text.sum(all);
        if (file != null) {
            file.write(JUnitXml.of(folder.toString(), TestText.suites(all)));
        }
        return exit(all);
    }

    /** Runs a test. If this is impossible, the other tests still run. */
    private TestResult run(Path test) throws IOException {
        String inside = folder.relativize(test).toString();
        String name = inside.isEmpty() ? folder.toString() : inside;
        try {
            KeptTest kept = KeptTest.read(test);
            String version = kept.expected().version();
            return new TestResult(name, test, version, Regression.of(kept), List.of());
        } catch (InvalidScenarioException e) {
            return broken(
                    name, test, e.problems().stream().map(Problem::toString).toList());
        } catch (DamagedResultException | SimulationException e) {
            return broken(name, test, List.of(String.valueOf(e.getMessage())));
        }
    }

    private static TestResult broken(String name, Path test, List<String> why) {
        return new TestResult(name, test, "", List.of(), why);
    }

    private static int exit(List<TestResult> all) {
        if (all.stream().anyMatch(results -> !results.broken().isEmpty())) {
            return Exit.USAGE;
        }
        if (!all.stream().allMatch(TestResult::same)) {
            return Exit.NOT_MET;
        }
        return all.stream().anyMatch(TestResult::isVacuous) ? Exit.UNDECIDED : Exit.OK;
    }
}
