package dev.anachron.cli.scenario;

import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.library.Library;
import dev.anachron.library.UnknownScenarioException;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.InvalidScenarioException.Topics;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.SweepLoader;
import dev.anachron.search.sweep.Experiment;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code anachron validate}: reports all problems of scenario files. */
@Command(name = "validate", description = "Checks scenarios and prints every problem.")
public final class ValidateCommand extends Subcommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "SCENARIO",
            description = "YAML files, or names from 'anachron list'.")
    List<String> files;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        boolean valid = true;
        List<String> results = new ArrayList<>();
        List<Topics> topics = new ArrayList<>();
        for (String file : files) {
            valid &= validate(file, results, topics);
        }
        ExampleSheet.printSamples(topics, spec.commandLine().getErr());
        results.forEach(out::println);
        return valid ? Exit.OK : Exit.USAGE;
    }

    private boolean validate(String file, List<String> results, List<Topics> topics) {
        try {
            Source source = new Library().find(file);
            List<String> notices = ScenarioLoader.load(source, Overrides.NONE).notices();
            if (SweepLoader.section(source).isPresent()) {
                notices = Experiment.of(source).noticesWithRun();
            }
            notices.forEach(spec.commandLine().getErr()::println);
            results.add(file + ": ok");
            return true;
        } catch (InvalidScenarioException e) {
            topics.add(e.topics());
            e.problems().forEach(problem -> results.add(problem.toString()));
        } catch (UnknownScenarioException e) {
            results.add(e.getMessage());
        }
        return false;
    }
}
