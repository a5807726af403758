package dev.anachron.program.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files of the user's working directory at the start of a run, to notice those that a program
 * leaves there.
 */
public final class WorkingDirectory {
    private static final int FILES_AT_MOST = 5_000;

    private final SortedMap<String, Long> before = changeTimes();

    /** The first name that is new, or whose file has changed. */
    public Optional<String> changed() {
        return changeTimes().entrySet().stream()
                .filter(file -> !file.getValue().equals(before.get(file.getKey())))
                .map(Map.Entry::getKey)
                .filter(name -> !isOwnOutput(name))
                .findFirst();
    }

    private static SortedMap<String, Long> changeTimes() {
        SortedMap<String, Long> times = new TreeMap<>();
        File[] files = new File(".").listFiles();
        if (files != null && files.length <= FILES_AT_MOST) {
            for (File file : files) {
                times.put(file.getName(), file.isDirectory() ? 0 : file.lastModified());
            }
        }
        return times;
    }

    private static boolean isOwnOutput(String name) {
        try {
            return name.matches("\\..*|out|__pycache__|anachron-.*")
                    || Files.isSameFile(Path.of(name), Path.of("/dev/stdout"))
                    || Files.isSameFile(Path.of(name), Path.of("/dev/stderr"));
        } catch (IOException e) {
            return false;
        }
    }
}
