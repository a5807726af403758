package dev.anachron.cli.result;

import dev.anachron.library.Library;
import dev.anachron.result.DamagedResultException;
import dev.anachron.result.ResultFiles;
import dev.anachron.result.StoredResult;
import dev.anachron.result.SweepFolder;
import dev.anachron.run.Shell;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads the result that a command's argument names or is a part of. If there is none, the error
 * says which command to type instead.
 */
public final class ResultSearch {
    /** The deepest part of a result is variant/charts/picture. */
    private static final int DEPTH = 3;

    private ResultSearch() {}

    /** Reads a result for a command. */
    static StoredResult read(Path given, String command) throws DamagedResultException {
        refuseScenario(given, command);
        return StoredResult.read(given);
    }

    static List<StoredResult> readAll(List<Path> given, String command)
            throws DamagedResultException {
        List<StoredResult> results = new ArrayList<>();
        for (Path path : given) {
            results.add(read(path, command));
        }
        return results;
    }

    /**
     * Fails if the argument is a scenario's name instead of a result; the message points to a
     * result of it, or to the command that makes one.
     */
    public static void refuseScenario(Path given, String command) throws DamagedResultException {
        if (isScenarioName(given)) {
            throw new DamagedResultException(given + ": " + advice(given, command));
        }
    }

    /** Whether the path is no file, but the name of a scenario in the catalogue or with results. */
    private static boolean isScenarioName(Path given) {
        return !Files.exists(given)
                && (new Library().names().contains(given.toString())
                        || !resultsIn(Path.of("out").resolve(given)).isEmpty());
    }

    /** Reads the result that this path is, or is a part of. */
    static StoredResult enclosing(Path given) throws DamagedResultException {
        StoredResult stored;
        try {
            stored = StoredResult.read(given);
        } catch (DamagedResultException e) {
            if (given.endsWith(ResultFiles.RESULT) || isResult(given)) {
                throw e;
            }
            stored = StoredResult.read(resultFolderAbove(given));
        }
        if (!Files.exists(stored.scenarioFile())) {
            throw new DamagedResultException(stored.scenarioFile()
                    + ": there is no such file; 'replay' needs it beside " + ResultFiles.RESULT
                    + ". If you have the scenario, type: anachron run SCENARIO --seed "
                    + stored.seed());
        }
        return stored;
    }

    private static Path resultFolderAbove(Path given) throws DamagedResultException {
        Path folder = given;
        for (int up = 0; up <= DEPTH && Files.exists(given); up++) {
            if (isResult(folder)) {
                return folder;
            }
            if (Files.exists(folder.resolve(SweepFolder.LINES))) {
                throw new DamagedResultException(
                        folder + " is a sweep; expected the result of a run. " + SweepFolder.LINES
                                + " there has the command that repeats each run");
            }
            folder = folder.resolve("..").normalize();
        }
        throw new DamagedResultException(given + ": " + advice(given, "replay"));
    }

    private static String advice(Path given, String command) {
        String name = given.toString();
        boolean catalogued = new Library().names().contains(name);
        List<Path> results =
                resultsIn(catalogued || isScenarioName(given) ? Path.of("out", name) : given);
        if (!results.isEmpty()) {
            return "is no result folder; type for example: anachron " + command + " "
                    + Shell.quoted(results.getFirst().toString());
        }
        Path scenario = Files.isDirectory(given) && !catalogued
                ? given.resolve(ResultFiles.SCENARIO)
                : given;
        if (catalogued || (Files.exists(scenario) && scenario.toString().matches(".*\\.ya?ml"))) {
            return "is a scenario without a result. The same seed gives the same run, so type: anachron run "
                    + Shell.quoted(scenario.toString());
        }
        return (Files.exists(given) ? "is in no result folder" : "there is no such file")
                + "; type 'anachron replay out/SCENARIO/SEED', or 'anachron run' with a result's "
                + ResultFiles.SCENARIO;
    }

    private static List<Path> resultsIn(Path folder) {
        try (Stream<Path> paths = Files.walk(folder, 2)) {
            return paths.filter(ResultSearch::isResult).sorted().toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }

    private static boolean isResult(Path folder) {
        return Files.isRegularFile(folder.resolve(ResultFiles.RESULT));
    }
}
