import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes the sources and the Javadoc of the packages that users compile against, as jars that editors show beside
 * anachron.jar. The build runs this source file as it is.
 */
class Library {
    private static final List<String> PACKAGES = List.of("dev/anachron/base", "dev/anachron/spi", "dev/anachron/lab", "dev/anachron/host");
    private static final List<Path> ROOTS = List.of(Path.of("../sim-core/src/main/java"), Path.of("src/main/java"));

    /** The arguments: anachron.jar, the jar with the annotations for nullness, and the time of all entries. */
    public static void main(String[] arguments) throws IOException {
        Path jar = Path.of(arguments[0]).toAbsolutePath();
        FileTime time = FileTime.from(Instant.parse(arguments[2]));
        List<Path> sources = new ArrayList<>();
        Path docs = Files.createTempDirectory(jar.getParent(), "javadoc");
        try (ZipOutputStream out = open(jar, "sources")) {
            for (Path root : ROOTS) {
                for (String name : PACKAGES) {
                    for (Path file : files(root.resolve(name))) {
                        add(out, root, file, time);
                        sources.add(file);
                    }
                }
            }
        }
        document(jar + File.pathSeparator + arguments[1], docs, sources);
        try (ZipOutputStream out = open(jar, "javadoc")) {
            for (Path file : files(docs)) {
                add(out, docs, file, time);
            }
        }
        delete(docs);
    }

    private static void document(String classes, Path docs, List<Path> sources) {
        List<String> options = new ArrayList<>(List.of(
                "-quiet", "-notimestamp", "-Xdoclint:none", "-encoding", "UTF-8", "-charset", "UTF-8", "--release", "17",
                "-classpath", classes, "-windowtitle", "Anachron", "-d", docs.toString()));
        sources.forEach(file -> options.add(file.toString()));
        StringWriter said = new StringWriter();
        PrintWriter to = new PrintWriter(said);
        int code = ToolProvider.findFirst("javadoc").orElseThrow().run(to, to, options.toArray(String[]::new));
        if (code != 0) {
            throw new IllegalStateException("javadoc failed:\n" + said);
        }
    }

    private static ZipOutputStream open(Path jar, String classifier) throws IOException {
        OutputStream file = Files.newOutputStream(Path.of(jar.toString().replace(".jar", "-" + classifier + ".jar")));
        return new ZipOutputStream(file);
    }

    private static void add(ZipOutputStream out, Path root, Path file, FileTime time) throws IOException {
        ZipEntry entry = new ZipEntry(root.relativize(file).toString().replace('\\', '/'));
        entry.setLastModifiedTime(time);
        out.putNextEntry(entry);
        Files.copy(file, out);
        out.closeEntry();
    }

    /** In the order of their names; none if there is no such folder. */
    private static List<Path> files(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path one : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(one);
            }
        }
    }
}
