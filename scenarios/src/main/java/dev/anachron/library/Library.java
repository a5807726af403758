package dev.anachron.library;

import dev.anachron.load.Heading;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Nearest;
import dev.anachron.load.SavedText;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.StoredScenario;
import dev.anachron.load.UnreadableFileException;
import dev.anachron.result.StoredFolders;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The scenarios of the catalogue, by name, and those in files. */
public final class Library {
    private static final String FOLDER = "catalogue";
    private static final String SUFFIX = ".yaml";
    /** The usual name for standard input. */
    private static final String STANDARD_INPUT = "-";

    private final SortedMap<String, Source> catalogue;

    /** The catalogue beside this class: in its jar, or in the folder of compiled classes. */
    public Library() {
        this(shipped());
    }

    private Library(SortedMap<String, Source> catalogue) {
        this.catalogue = Collections.unmodifiableSortedMap(catalogue);
    }

    /** The scenarios below a folder. */
    static Library of(Path folder) {
        SortedMap<String, Source> found = new TreeMap<>();
        collect(folder, found);
        return new Library(found);
    }

    /** The names of all scenarios, sorted. */
    public List<String> names() {
        return List.copyOf(catalogue.keySet());
    }

    /** The entries for {@code list}, sorted by name. */
    public List<Heading> headings() {
        List<Heading> headings = new ArrayList<>();
        for (Source source : catalogue.values()) {
            try {
                headings.add(ScenarioLoader.heading(source));
            } catch (InvalidScenarioException e) {
                throw new IllegalStateException("a scenario of the catalogue is wrong", e);
            }
        }
        return headings;
    }

    /**
     * The scenario with this name. A text with a slash or the ending of YAML is a path, and
     * {@code -} is standard input.
     *
     * @throws UnknownScenarioException if there is none or it cannot be read
     */
    public Source find(String nameOrPath) throws UnknownScenarioException {
        if (nameOrPath.equals(STANDARD_INPUT)) {
            return fromStandardInput();
        }
        boolean path = nameOrPath.contains("/")
                || nameOrPath.contains("\\")
                || nameOrPath.toLowerCase(Locale.ROOT).endsWith(SUFFIX)
                || nameOrPath.toLowerCase(Locale.ROOT).endsWith(".yml");
        if (path) {
            try {
                Source source = SavedText.source(nameOrPath, expected(nameOrPath));
                return StoredFolders.haveScenario(Path.of(nameOrPath))
                        ? StoredScenario.of(source)
                        : source;
            } catch (UnreadableFileException e) {
                throw new UnknownScenarioException(e.getMessage());
            }
        }
        Source source = catalogue.get(nameOrPath);
        if (source == null) {
            throw new UnknownScenarioException("there is no scenario '" + nameOrPath
                    + "' in the catalogue; expected a name that 'anachron list' shows, or a path"
                    + " such as ./" + (nameOrPath.isBlank() ? "my-question" : nameOrPath) + SUFFIX
                    + Nearest.hint(nameOrPath, names()));
        }
        return source;
    }

    /** Reads standard input. CSV files of the scenario are in the current folder. */
    private static Source fromStandardInput() throws UnknownScenarioException {
        String name = "standard input";
        try {
            return new Source(name, SavedText.read(name, System.in, "a scenario"), true);
        } catch (IOException e) {
            throw new UnknownScenarioException(name + " cannot be read: " + e.getMessage());
        } catch (UnreadableFileException e) {
            throw new UnknownScenarioException(e.getMessage());
        }
    }

    /**
     * The expected kind of file, for messages. For the folder of a result, it names the scenario
     * inside.
     */
    private static String expected(String path) {
        File scenario = new File(path, "scenario.yaml");
        return "a YAML file" + (scenario.isFile() ? ", such as " + scenario : "");
    }

    // Finding the catalogue

    private static SortedMap<String, Source> shipped() {
        SortedMap<String, Source> found = new TreeMap<>();
        try {
            URL folder = Library.class.getResource("/" + FOLDER);
            if (folder != null && folder.getProtocol().equals("file")) {
                collect(Path.of(folder.toURI()), found);
            } else {
                collectFromJar(found);
            }
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException("the catalogue cannot be read", e);
        }
        return found;
    }

    private static void collectFromJar(SortedMap<String, Source> found)
            throws IOException, URISyntaxException {
        CodeSource code = Library.class.getProtectionDomain().getCodeSource();
        Path jar =
                Path.of(code == null ? new URI("file:///") : code.getLocation().toURI());
        if (Files.isRegularFile(jar)) {
            try (ZipFile files = new ZipFile(jar.toFile())) {
                for (ZipEntry file : Collections.list(files.entries())) {
                    if (file.getName().startsWith(FOLDER + "/") && !file.isDirectory()) {
                        byte[] text = files.getInputStream(file).readAllBytes();
                        add(file.getName(), new String(text, StandardCharsets.UTF_8), found);
                    }
                }
            }
        }
    }

    /** Adds a file of the catalogue, if it is a scenario. */
    private static void add(String path, String text, SortedMap<String, Source> found) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        if (name.endsWith(SUFFIX)) {
            Source other = found.put(
                    name.substring(0, name.length() - SUFFIX.length()), new Source(path, text));
            if (other != null) {
                throw new IllegalStateException(
                        other.name() + " and " + path + " have the same name");
            }
        }
    }

    private static void collect(Path folder, SortedMap<String, Source> found) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                add(
                        FOLDER + "/" + String.join("/", parts(folder.relativize(file))),
                        Files.readString(file),
                        found);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> parts(Path path) {
        List<String> parts = new ArrayList<>();
        path.forEach(part -> parts.add(part.toString()));
        return parts;
    }
}
