package dev.anachron.cli.scenario;

import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code anachron show}: prints a scenario as written, or with the choices that depend on the seed.
 */
@Command(name = "show", description = "Prints a scenario's YAML.")
public final class ShowCommand extends Subcommand {
    @Parameters(
            paramLabel = "SCENARIO",
            description = "A name from 'anachron list', a YAML file, or a result folder.")
    String scenario;

    @Option(
            names = "--drawn",
            description =
                    "Include the choices that its nemesis draws, to edit them by hand; for one"
                            + " variant, the first unless --variant names another.")
    boolean drawn;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Use this seed for these choices instead of the scenario's own.")
    @Nullable
    Long seed;

    @Option(names = "--variant", paramLabel = "NAME", description = "Which variant is meant.")
    @Nullable
    String variant;

    @Override
    public Integer call() throws Exception {
        if (!drawn && (seed != null || variant != null)) {
            throw usage("--seed and --variant go with --drawn only");
        }
        Source source = new Library().find(scenario);
        spec.commandLine().getOut().print(drawn ? drawn(source) : source.text());
        return Exit.OK;
    }

    private String drawn(Source source) throws Exception {
        List<String> only = variant == null ? List.of() : List.of(variant);
        return ScenarioLoader.load(source, new Overrides(List.of(), seed, only)).drawnYaml();
    }
}
