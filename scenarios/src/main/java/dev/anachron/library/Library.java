package dev.anachron.library;

import dev.anachron.load.Heading;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Source;
import dev.anachron.load.stored.StoredScenario;
import dev.anachron.result.ResultFiles;
import dev.anachron.result.StoredFolders;
import dev.anachron.text.Nearest;
import dev.anachron.text.Resources;
import dev.anachron.text.SavedText;
import dev.anachron.text.UnreadableFileException;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the text of a scenario: by name in the built-in catalogue, in a file or result folder, or
 * on standard input. It also lists the catalogue.
 */
public final class Library {
    private static final String FOLDER = "catalogue";
    private static final String SUFFIX = ".yaml";
    /** The usual name for standard input. */
    private static final String STANDARD_INPUT = "-";

    private final SortedMap<String, Source> catalogue = new TreeMap<>();

    /** The catalogue beside this class: in its jar, or in the folder of compiled classes. */
    public Library() {
        this(Shipped.FILES);
    }

    private Library(SortedMap<String, byte[]> files) {
        files.forEach(
                (path, text) -> add(FOLDER + "/" + path, new String(text, StandardCharsets.UTF_8)));
    }

    /** The scenarios below a folder. */
    static Library of(Path folder) {
        return new Library(Resources.below(folder));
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
                headings.add(Heading.of(source));
            } catch (InvalidScenarioException e) {
                throw new IllegalStateException("a scenario of the catalogue is wrong", e);
            }
        }
        return headings;
    }

    /**
     * The scenario with this name. A text with a slash or the ending of YAML is a path, and
     * {@code -} is standard input. A result folder stands for its scenario.
     *
     * @throws UnknownScenarioException if there is none or it cannot be read
     */
    public Source find(String nameOrPath) throws UnknownScenarioException {
        if (nameOrPath.equals(STANDARD_INPUT)) {
            return fromStandardInput();
        }
        File inResult = new File(nameOrPath, ResultFiles.SCENARIO);
        if (!nameOrPath.isEmpty() && !catalogue.containsKey(nameOrPath) && inResult.isFile()) {
            return find(inResult.getPath());
        }
        boolean path = nameOrPath.contains("/")
                || nameOrPath.contains("\\")
                || nameOrPath.toLowerCase(Locale.ROOT).endsWith(SUFFIX)
                || nameOrPath.toLowerCase(Locale.ROOT).endsWith(".yml");
        if (path) {
            try {
                Source source = Source.read(nameOrPath, "a YAML file");
                return StoredFolders.haveScenario(Path.of(nameOrPath))
                        ? StoredScenario.of(source)
                        : StoredScenario.ifHeaded(source);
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

    /** The folder of the catalogue in which a scenario lies. */
    public String topic(String name) {
        String path = Objects.requireNonNull(catalogue.get(name), name).name();
        return path.substring(
                FOLDER.length() + 1, Math.max(FOLDER.length() + 1, path.lastIndexOf('/')));
    }

    /** Reads a scenario from standard input. Its CSV files are looked for in the current folder. */
    private static Source fromStandardInput() throws UnknownScenarioException {
        String name = "standard input";
        try {
            return StoredScenario.ifHeaded(
                    new Source(name, SavedText.read(name, System.in, "a scenario"), true));
        } catch (IOException e) {
            throw new UnknownScenarioException(name + " cannot be read: " + e.getMessage());
        } catch (UnreadableFileException e) {
            throw new UnknownScenarioException(e.getMessage());
        }
    }

    /** Adds a file of the catalogue, if it is a scenario. */
    private void add(String path, String text) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        if (name.endsWith(SUFFIX)) {
            Source other = catalogue.put(
                    name.substring(0, name.length() - SUFFIX.length()), new Source(path, text));
            if (other != null) {
                throw new IllegalStateException(
                        other.name() + " and " + path + " have the same name");
            }
        }
    }

    /** Read once, since a run asks for the catalogue three times. */
    private static final class Shipped {
        static final SortedMap<String, byte[]> FILES = Resources.shipped(FOLDER);

        private Shipped() {}
    }
}
