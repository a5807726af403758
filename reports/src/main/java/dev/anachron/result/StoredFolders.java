package dev.anachron.result;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognises the folders of results, sweeps and kept tests by their files. */
public final class StoredFolders {
    private static final Pattern SYSTEM_FILE = Pattern.compile(
            "(?i)\\.DS_Store|\\._.+|Thumbs\\.db|desktop\\.ini|\\.directory|\\.~lock\\..+#|~\\$.+");

    private static final Pattern OF_MOUNT_POINT = Pattern.compile(
            "lost\\+found|System Volume Information|\\$RECYCLE\\.BIN|\\.Trash(es|-\\d+)|\\.Spotlight-V100|\\.fseventsd"
                    + "|\\." + WrittenFiles.STAGED + "\\.\\d+\\.(new|old)");

    private StoredFolders() {}

    /**
     * Whether a system keeps this folder at the top of a disk, or Anachron prepares a result in it.
     */
    static boolean staysInMountPoint(Path folder) {
        return OF_MOUNT_POINT.matcher(String.valueOf(folder.getFileName())).matches();
    }

    /** Whether a file browser or an office program left this file behind. */
    public static boolean isSystemFile(Path file) {
        return SYSTEM_FILE.matcher(String.valueOf(file.getFileName())).matches()
                && !Files.isDirectory(file);
    }

    /**
     * A text that is equal for folders with the same runs or findings; empty if the folder has
     * none.
     */
    public static String identity(Path folder) {
        try {
            for (String name : List.of(
                    ResultFiles.RESULT,
                    KeptTest.EXPECTED,
                    SweepFolder.SUMMARY,
                    RealFiles.COMPARISON,
                    SiteFolder.MARK,
                    ResultFiles.PAGE)) {
                Path file = folder.resolve(name);
                if (Files.isRegularFile(file)) {
                    return name.equals(ResultFiles.RESULT)
                            ? StoredResult.read(file).variants().stream()
                                    .map(StoredResult.Variant::traceHash)
                                    .collect(Collectors.joining(" "))
                            : Sha256.of(Files.readAllBytes(file));
                }
            }
            return "";
        } catch (IOException | DamagedResultException e) {
            return "";
        }
    }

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
