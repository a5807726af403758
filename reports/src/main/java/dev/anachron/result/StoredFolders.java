package dev.anachron.result;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Recognises the folders of results, sweeps and kept tests by their files. */
public final class StoredFolders {
    private StoredFolders() {}

    /** Whether a file is the scenario of such a folder, or of a variant in a result. */
    public static boolean haveScenario(Path file) {
        return file.endsWith(ResultFiles.SCENARIO)
                && Stream.of(
                                ResultFiles.RESULT,
                                "../" + ResultFiles.RESULT,
                                SweepFolder.SUMMARY,
                                KeptTest.EXPECTED)
                        .map(file::resolveSibling)
                        .anyMatch(Files::isRegularFile);
    }
}
