package dev.anachron.cli.option;

import dev.anachron.cli.terminal.Headline;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.library.Library;
import dev.anachron.library.UnknownScenarioException;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.ScenarioTree;
import dev.anachron.load.Source;
import dev.anachron.load.document.ScenarioName;
import dev.anachron.load.section.ToldReader;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.run.Embedded;
import dev.anachron.run.Shell;
import dev.anachron.run.Version;
import dev.anachron.scenario.Scenario.Variant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The options that select a scenario and change it. Loads the scenario, and gives commands its
 * headline, its default folder and the line that repeats it.
 */
public final class ScenarioArguments {
    @Parameters(
            paramLabel = "SCENARIO",
            description = "A name from 'anachron list', a YAML file, or a result folder.")
    public String scenario;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Use this seed instead of the scenario's own.")
    @Nullable
    Long seed;

    @Option(
            names = "--variant",
            paramLabel = "NAME",
            description = "Run only this variant; may be given more than once.")
    public List<String> variants = new ArrayList<>();

    @Option(
            names = "--set",
            paramLabel = "PATH=VALUE",
            description = "Change one value by its path in the YAML, for example duration=20s;"
                    + " may be given more than once; the last one for a path counts.")
    public List<String> sets = new ArrayList<>();

    private List<String> notices = List.of();
    private String title = "";
    private boolean fromCatalogue;
    private Source source = new Source("", "");

    public Loaded load() throws UnknownScenarioException, InvalidScenarioException {
        source = new Library().find(scenario);
        Loaded loaded = ScenarioLoader.load(source, overrides());
        if (OwnProtocols.changeFor(loaded.scenario())) {
            loaded = ScenarioLoader.load(source, overrides());
        }

        notices = loaded.notices();
        fromCatalogue = !source.file() && new Library().names().contains(scenario);
        title = ScenarioName.asWritten(source, loaded.scenario().name());
        return loaded;
    }

    /** The variants of the whole scenario, or the loaded ones if the others cannot be loaded. */
    public List<Variant> whole(Loaded loaded) {
        if (variants.isEmpty()) {
            return loaded.scenario().variants();
        }
        try {
            return ScenarioLoader.load(source, new Overrides(sets, seed, List.of()))
                    .scenario()
                    .variants();
        } catch (InvalidScenarioException e) {
            return loaded.scenario().variants();
        }
    }

    /** Whether the scenario's slides are those of the catalogue, and not the user's. */
    public boolean hasShippedSlides() {
        return fromCatalogue && sets.stream().noneMatch(set -> set.startsWith(ToldReader.SLIDES));
    }

    /** Loads the scenario for a command that stores this scenario in its result. */
    public Loaded loadToStore() throws UnknownScenarioException, InvalidScenarioException {
        Loaded loaded = load();
        OutputFolder.allowRepeating(source, loaded);
        return loaded;
    }

    /**
     * The default folder for a result of the scenario that was loaded: usually
     * {@code out/name/part}.
     */
    public Path defaultFolder(String name, Object part, Terminal terminal) throws IOException {
        OutputFolder.keepOtherExperiments(source, List.of());
        return OutputFolder.orBeside(Path.of("out", name, part.toString()), terminal);
    }

    /** The variants as they are written, by name. */
    public Map<String, Mapping> trees() throws UnknownScenarioException, InvalidScenarioException {
        return ScenarioTree.ofVariants(new Library().find(scenario), overrides());
    }

    /** The headline of the scenario that was loaded. */
    public Headline headline(Terminal terminal, boolean heading) {
        return new Headline(terminal, heading, title, sets, notices);
    }

    private Overrides overrides() {
        return new Overrides(sets, seed, variants);
    }

    /**
     * The data with which the page can run the scenario itself; empty if the scenario needs a
     * protocol of the user, which no page has.
     */
    public String request(long usedSeed) throws UnknownScenarioException, InvalidScenarioException {
        if (!OwnProtocols.inUse().isEmpty()) {
            return "";
        }
        return Embedded.of(
                new Library().find(scenario), overrides(), scenario, Version.text(), usedSeed);
    }

    /** The command that repeats the run, quoted for a shell. */
    public String command(String verb, long usedSeed, List<String> selected) {
        String start = "anachron " + verb + " " + Shell.quoted(scenario) + " --seed " + usedSeed;
        return Shell.command(start, selected, sets);
    }
}
