package dev.anachron.result;

import dev.anachron.check.Measures;
import dev.anachron.report.content.JarChecksum;
import dev.anachron.subject.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Reads a stored result: the parts of its {@code result.json} that are needed to repeat the run and
 * compare it, and the paths of its other files.
 *
 * @param folder the result's folder
 * @param version the version of Anachron that wrote it
 * @param scenario the scenario's name
 * @param seed the seed
 * @param variants the variants that ran, in order
 * @param jars the jars that the result's command was given
 */
public record StoredResult(
        Path folder,
        String version,
        String scenario,
        long seed,
        List<Variant> variants,
        List<JarChecksum> jars) {
    /**
     * The names that scenarios allow for variants. No other name is accepted, since it could lead
     * out of the folder.
     */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    /**
     * The result of a variant.
     *
     * @param name the variant's name
     * @param traceHash the hash of its trace
     * @param verdicts the verdict of each checker: {@code valid}, {@code invalid} or
     *     {@code unknown}
     * @param untested the checkers whose promise nothing could have broken
     * @param numbers the results of measures that have expectations
     */
    public record Variant(
            String name,
            String traceHash,
            SortedMap<String, String> verdicts,
            SortedSet<String> untested,
            SortedMap<String, String> numbers) {

        public List<String> broken() {
            return verdicts.keySet().stream()
                    .filter(checker -> "invalid".equals(verdicts.get(checker)))
                    .toList();
        }

        /**
         * The verdicts in words, for a comparison with another variant. A promise that is untested
         * here and broken there counts as valid, since the other run shows that it can break.
         */
        public SortedMap<String, String> beside(Variant other) {
            SortedMap<String, String> words = new TreeMap<>(verdicts);
            untested.stream()
                    .filter(checker -> !"invalid".equals(other.verdicts.get(checker)))
                    .forEach(checker -> words.put(checker, "untested"));
            return words;
        }
    }

    /**
     * Reads a result.
     *
     * @param place a result folder or its {@code result.json}
     */
    public static StoredResult read(Path place) throws DamagedResultException {
        Path file = Files.isDirectory(place) ? place.resolve(ResultFiles.RESULT) : place;
        if (Files.exists(place.resolve(SweepFolder.LINES))) {
            throw new DamagedResultException(place
                    + " is a sweep; expected the result of a run. A sweep writes its table to "
                    + SweepFolder.TABLE);
        }
        JsonNode node = parse(file);
        long format = intAt(node, "format", file);
        if (format < 1 || format > ResultJson.FORMAT) {
            throw new DamagedResultException(file + ": is not of format 1 to " + ResultJson.FORMAT
                    + ", which this Anachron reads");
        }
        return new StoredResult(
                file.resolveSibling(""),
                MadeBy.joined(textAt(node, "anachron", file), node),
                textAt(node, "scenario", file),
                intAt(node, "seed", file),
                variants(node, file),
                MadeBy.jars(node));
    }

    /**
     * Reads, by measure, the availability and the stale reads that every result states; NaN if they
     * were unknown.
     */
    public SortedMap<Subject, Double> figures(Variant variant) throws DamagedResultException {
        SortedMap<Subject, Double> figures = new TreeMap<>(Subject.BY_KEY);
        Path file = folder.resolve(ResultFiles.RESULT);
        if (Files.isRegularFile(file)) {
            JsonNode node = parse(file).path("variants").path(variants.indexOf(variant));
            figures.put(Measures.AVAILABILITY, figure(node.path(Measures.AVAILABILITY.key())));
            figures.put(
                    Measures.STALE_READS, figure(node.path("stalenessMillis").path("staleReads")));
            if (node.path("stalenessMillis").path("max").isNumber()) {
                figures.put(
                        Measures.STALENESS_MAX,
                        figure(node.path("stalenessMillis").path("max")));
            }
        }
        return figures;
    }

    /**
     * The measures and promises whose expectations failed; none for a kept test, which does not
     * store them.
     */
    public List<String> unmet(Variant variant) throws DamagedResultException {
        Path file = folder.resolve(ResultFiles.RESULT);
        return !Files.isRegularFile(file)
                ? List.of()
                : parse(file)
                        .path("variants")
                        .path(variants.indexOf(variant))
                        .path("expectations")
                        .valueStream()
                        .filter(node -> !node.path("met").asBoolean(true)
                                && !node.path("vacuous").asBoolean(false))
                        .map(StoredResult::subject)
                        .toList();
    }

    private static String subject(JsonNode expectation) {
        return expectation.path("expect").asString("").replaceFirst(":.*", "");
    }

    private static double figure(JsonNode node) {
        return node.isNumber() ? node.doubleValue() : Double.NaN;
    }

    /** The text of the scenario. */
    public String scenarioText() throws DamagedResultException {
        InputFiles.add(scenarioFile());
        return text(scenarioFile());
    }

    public Path scenarioFile() {
        return folder.resolve(ResultFiles.SCENARIO);
    }

    /**
     * A variant of the result.
     *
     * @param name null for the first
     */
    public Variant variant(@Nullable String name) throws DamagedResultException {
        return variants.stream()
                .filter(variant -> name == null || variant.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new DamagedResultException(folder + ": has no variant '" + name
                        + "'; expected one of "
                        + variants.stream().map(Variant::name).collect(Collectors.joining(", "))));
    }

    /** The file with the history of a variant. */
    public Path historyFile(Variant variant) {
        return folderOf(variant).resolve(ResultFiles.HISTORY);
    }

    /** The file with the trace of a variant. */
    public Path traceFile(Variant variant) {
        return folderOf(variant).resolve(ResultFiles.TRACE);
    }

    /** The file with the scenario of one variant. */
    public Path scenarioFile(Variant variant) {
        return folderOf(variant).resolve(ResultFiles.SCENARIO);
    }

    /** The scenario of one variant. */
    public String scenarioText(Variant variant) throws DamagedResultException {
        return text(scenarioFile(variant));
    }

    /** The folder of a variant: a subfolder if there are several variants. */
    private Path folderOf(Variant variant) {
        return variants.size() > 1 ? folder.resolve(variant.name()) : folder;
    }

    private static JsonNode parse(Path file) throws DamagedResultException {
        try {
            return migrated(JsonTree.of(text(file)));
        } catch (JacksonException e) {
            throw new DamagedResultException(file + ": is not JSON (" + JsonTree.reason(e) + ")");
        }
    }

    /** Of the measures that format 1 names differently, only those of expectations are read. */
    private static JsonNode migrated(JsonNode result) {
        if (result.path("format").asInt(0) == 1) {
            result.path("variants")
                    .forEach(variant -> StoredPercentiles.inExpectations(
                            variant.path("expectations"), "expect"));
        }
        return result;
    }

    private static String text(Path file) throws DamagedResultException {
        if (!Files.isRegularFile(file)) {
            throw new DamagedResultException(file + ": there is no such file");
        }
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new DamagedResultException(file + ": cannot be read as UTF-8 text");
        }
    }

    private static List<Variant> variants(JsonNode node, Path file) throws DamagedResultException {
        JsonNode array = node.path("variants");
        if (!array.isArray() || array.isEmpty()) {
            throw new DamagedResultException(file + ": has no 'variants'");
        }
        List<Variant> variants = new ArrayList<>();
        for (JsonNode variant : array) {
            String name = textAt(variant, "name", file);
            if (!NAME.matcher(name).matches()) {
                throw new DamagedResultException(
                        file + ": has a variant called '" + name + "', which is no name");
            }
            variants.add(new Variant(
                    name,
                    textAt(variant, "traceHash", file),
                    verdicts(variant.path("verdicts"), file),
                    untested(variant.path("verdicts")),
                    numbers(variant)));
        }
        return List.copyOf(variants);
    }

    private static SortedMap<String, String> verdicts(JsonNode node, Path file)
            throws DamagedResultException {
        SortedMap<String, String> verdicts = new TreeMap<>();
        for (String checker : node.propertyNames()) {
            verdicts.put(checker, textAt(node.path(checker), "verdict", file));
        }
        return verdicts;
    }

    /** The results of expectations about numbers. Those about promises are among the verdicts. */
    private static SortedMap<String, String> numbers(JsonNode variant) {
        SortedMap<String, String> numbers = new TreeMap<>();
        for (JsonNode expectation : variant.path("expectations")) {
            String subject = subject(expectation);
            if (!subject.isEmpty() && variant.path("verdicts").path(subject).isMissingNode()) {
                numbers.put(subject, expectation.path("measured").asString(""));
            }
        }
        return numbers;
    }

    private static SortedSet<String> untested(JsonNode verdicts) {
        SortedSet<String> untested = new TreeSet<>();
        for (String checker : verdicts.propertyNames()) {
            JsonNode finding = verdicts.path(checker);
            if ("valid".equals(finding.path("verdict").asString(""))
                    && !finding.path("tested").asBoolean(true)) {
                untested.add(checker);
            }
        }
        return untested;
    }

    private static String textAt(JsonNode node, String key, Path file)
            throws DamagedResultException {
        JsonNode value = node.path(key);
        if (!value.isString()) {
            throw new DamagedResultException(file + ": has no '" + key + "'");
        }
        return value.stringValue();
    }

    private static long intAt(JsonNode node, String key, Path file) throws DamagedResultException {
        JsonNode value = node.path(key);
        if (!value.canConvertToLong()) {
            throw new DamagedResultException(file + ": has no whole number '" + key + "'");
        }
        return value.longValue();
    }
}
