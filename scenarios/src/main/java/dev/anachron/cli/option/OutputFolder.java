package dev.anachron.cli.option;

import dev.anachron.cli.terminal.Terminal;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.result.EarlierResults;
import dev.anachron.result.InputFiles;
import dev.anachron.result.StoredFolders;
import dev.anachron.result.StoredResult;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses a command's default folder so that a changed run never replaces its input: a change of
 * {@code out/x/1} goes to {@code out/x/1-changed}.
 */
public final class OutputFolder {
    private static final String CHANGED = "-changed";

    private OutputFolder() {}

    /**
     * Lets a command replace the result folder that holds its scenario file, if the command would
     * store the same scenario again.
     */
    public static void allowRepeating(Source source, Loaded loaded) {
        try {
            if (source.file()
                    && StoredFolders.haveScenario(Path.of(source.name()).toRealPath())
                    && ScenarioLoader.load(source, Overrides.NONE)
                            .resolvedYaml()
                            .equals(loaded.resolvedYaml())) {
                InputFiles.addRepeated(Path.of(source.name()));
            }
        } catch (InvalidScenarioException | IOException e) {
            // The scenario loads only with its changes, or comes from a pipe.
        }
    }

    /**
     * Records the scenario file and options, so that a result of another file or other options is
     * moved out of the default folder, and not replaced.
     */
    public static void keepOtherExperiments(Source source, List<String> options)
            throws IOException {
        String origin = source.file()
                ? EarlierResults.nameOf(Path.of(source.name()), source.text())
                : source.name();
        InputFiles.setOrigin(origin, options);
    }

    /**
     * The usual folder, or a new one beside it if an input is in the usual folder or in an earlier
     * change of it.
     */
    public static Path orBeside(Path usual, Terminal terminal) throws IOException {
        Optional<Path> inputFolder =
                withChanges(usual).stream().filter(OutputFolder::holdsInput).findFirst();
        if (inputFolder.isEmpty() || InputFiles.repeats(inputFolder.get())) {
            return inputFolder.orElse(usual);
        }
        Path free = Path.of(usual + CHANGED);
        for (int number = 2; Files.exists(free); number++) {
            free = Path.of(usual + CHANGED + "-" + number);
        }
        terminal.remark("anachron: notice: " + inputFolder.get()
                + " holds the input and stays as it is; the result goes to " + free);
        return free;
    }

    /**
     * The name of a result's folder if the folder holds a change of the run with this seed, and
     * otherwise the seed.
     */
    public static String nameOf(StoredResult result) {
        String name = String.valueOf(result.folder().getFileName());
        return name.startsWith(result.seed() + CHANGED) ? name : Long.toString(result.seed());
    }

    private static List<Path> withChanges(Path usual) throws IOException {
        Path parent = Objects.requireNonNull(usual.getParent());
        if (!Files.isDirectory(parent) || !Files.isReadable(parent)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(parent)) {
            return all.filter(path ->
                            path.equals(usual) || path.toString().startsWith(usual + CHANGED))
                    .sorted()
                    .toList();
        }
    }

    private static boolean holdsInput(Path folder) {
        try {
            Path real = folder.toRealPath();
            return InputFiles.all().stream().anyMatch(input -> input.startsWith(real))
                    || InputFiles.changesCopyOf(folder);
        } catch (IOException brokenLink) {
            return false;
        }
    }
}
