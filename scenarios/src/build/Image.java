import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes an application with a Java of its own, for the system that this runs on. Arguments: the
 * jar, and a folder.
 */
class Image {
    /**
     * What {@code jdeps --print-module-deps} finds in the jar, the encodings of old files, and jars
     * as folders.
     */
    private static final String MODULES =
            "java.base,java.desktop,java.sql,jdk.management,jdk.charsets,jdk.zipfs";

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Path.of(arguments[1]);
        delete(folder);
        Path input = Files.createDirectories(folder.resolve("input"));
        Files.copy(
                Path.of(arguments[0]), input.resolve("anachron.jar"), StandardCopyOption.COPY_ATTRIBUTES);
        // Not without native commands, as by default: the program starts runtime/bin/java for long
        // commands.
        run(
                Path.of(System.getProperty("java.home"), "bin", "jpackage").toString(),
                "--type", "app-image", "--name", "anachron", "--dest", folder.toString(),
                "--input", input.toString(), "--main-jar", "anachron.jar",
                "--add-modules", MODULES,
                "--jlink-options", "--strip-debug --no-man-pages --no-header-files");
        delete(input);
        // Java starts faster with an archive of its own classes, which a new runtime lacks.
        try (Stream<Path> files = Files.walk(folder)) {
            Path java = files.filter(file -> file.getFileName().toString().matches("java(\\.exe)?"))
                    .filter(file -> file.getParent().endsWith("bin"))
                    .findFirst()
                    .orElseThrow();
            run(java.toString(), "-Xshare:dump", "-Xlog:disable", "-Xlog:all=error:stderr");
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        int code = new ProcessBuilder(command).inheritIO().start().waitFor();
        if (code != 0) {
            throw new IOException(String.join(" ", List.of(command)) + " ended with " + code);
        }
    }

    private static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> all = Files.walk(folder)) {
                for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
