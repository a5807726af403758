package dev.anachron.result;

import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * Writes, finds and reads regression tests that are made from results. Such a test is a folder
 * small enough for a repository: {@code scenario.yaml}, {@code expected.json} with the verdicts and
 * the hash of each variant, and the compressed events of each variant, which show where another run
 * first differs.
 *
 * @param expected the expected result
 */
public record KeptTest(StoredResult expected) {
    static final String EXPECTED = "expected.json";
    private static final String EVENTS = ".trace.jsonl.gz";
    private static final int BLOCK = 1 << 16;

    /** Finds all tests in a folder and its subfolders, in the order of their paths. */
    public static List<Path> in(Path folder) throws DamagedResultException {
        if (!Files.isDirectory(folder)) {
            throw new DamagedResultException(folder + ": there is no such folder");
        }
        try (Stream<Path> files = Files.walk(folder)) {
            List<Path> parts = files.filter(KeptTest::isPart).toList();
            parts.forEach(InputFiles::add);
            return parts.stream()
                    .filter(file -> file.endsWith(EXPECTED))
                    .map(file -> file.resolveSibling(""))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new DamagedResultException(folder + ": cannot be read");
        }
    }

    private static boolean isPart(Path file) {
        return file.endsWith(EXPECTED)
                || file.endsWith(ResultFiles.SCENARIO)
                || file.toString().endsWith(EVENTS);
    }

    /** Reads the test in a folder. */
    public static KeptTest read(Path folder) throws DamagedResultException {
        return new KeptTest(StoredResult.read(folder.resolve(EXPECTED)));
    }

    /** The events of a variant. */
    public TraceReader trace(StoredResult.Variant variant) throws DamagedResultException {
        return TraceReader.packed(expected.folder().resolve(variant.name() + EVENTS));
    }

    /**
     * Stores a result as a test. Its folder gets no list of checksums, which would clutter commits,
     * so a file with other content is replaced only by force.
     *
     * @param force whether the test may replace a different test of the same scenario
     * @throws DamagedResultException if a part of the result is missing
     * @throws CannotWriteException if the folder has other files, or on an I/O error
     */
    public static void keep(StoredResult result, Path folder, boolean force)
            throws DamagedResultException, CannotWriteException {
        SortedMap<String, Content> files = new TreeMap<>();
        files.put(ResultFiles.SCENARIO, Content.of(result.scenarioText()));
        files.put(EXPECTED, Content.of(expected(result).pretty()));
        for (StoredResult.Variant variant : result.variants()) {
            Path trace = result.traceFile(variant);
            if (!Files.isRegularFile(trace)) {
                throw new DamagedResultException(trace + ": there is no such file");
            }
            files.put(variant.name() + EVENTS, packed(trace));
        }
        write(folder, result.scenario(), files, force);
    }

    /**
     * The beginning of {@code result.json}, without parts that would only distract in a comparison
     * of versions.
     */
    private static JsonObject expected(StoredResult result) {
        JsonObject node = new JsonObject();
        node.put("format", ResultJson.FORMAT);
        MadeBy.put(node, result.version());
        node.put("scenario", result.scenario());
        node.put("seed", result.seed());
        JsonArray variants = node.putArray("variants");
        for (StoredResult.Variant variant : result.variants()) {
            JsonObject entry = variants.addObject();
            entry.put("name", variant.name());
            entry.put("traceHash", variant.traceHash());
            JsonObject verdicts = entry.putObject("verdicts");
            variant.verdicts()
                    .forEach((checker, verdict) ->
                            verdicts.putObject(checker).put("verdict", verdict));
        }
        return node;
    }

    private static Content packed(Path file) {
        return out -> {
            try (OutputStream gzip = new GZIPOutputStream(out, BLOCK)) {
                Files.copy(file, gzip);
            }
        };
    }

    /**
     * Whether two files of a test say the same. Events are compared one by one, since packing and
     * omissions may differ.
     */
    private static boolean hasSameContent(Path kept, Path fresh) throws IOException {
        if (!kept.toString().endsWith(EVENTS)) {
            return Files.mismatch(kept, fresh) < 0;
        }
        try (TraceReader keptEvents = TraceReader.packed(kept);
                TraceReader freshEvents = TraceReader.packed(fresh)) {
            PairedLines both = new PairedLines(keptEvents, freshEvents);
            TraceLine same;
            do {
                same = both.next();
            } while (same != null);
            return both.first().next() == null && both.second().next() == null;
        } catch (DamagedResultException damaged) {
            return false;
        }
    }

    private static void write(
            Path givenPath, String scenario, SortedMap<String, Content> files, boolean force)
            throws CannotWriteException {
        FolderRule rule = FolderRule.check(givenPath, "a test", _ -> paths(givenPath, scenario));
        try (FreshFolder fresh = new FreshFolder(rule.target())) {
            fresh.begin();
            fresh.addAll(files);
            for (String path : force ? List.<String>of() : rule.possible()) {
                if (rule.written().exists(path)
                        && (!files.containsKey(path)
                                || !hasSameContent(givenPath.resolve(path), fresh.file(path)))) {
                    throw new CannotWriteException(givenPath + " holds another test: "
                            + givenPath.resolve(path)
                            + " differs; choose another --out, or replace it with --force");
                }
            }
            fresh.swapUnlisted(rule);
        } catch (IOException e) {
            throw new CannotWriteException(givenPath, e);
        }
    }

    private static List<String> paths(StoredResult test) {
        List<String> paths = new ArrayList<>(List.of(EXPECTED, ResultFiles.SCENARIO));
        test.variants().forEach(variant -> paths.add(variant.name() + EVENTS));
        return paths;
    }

    private static List<String> paths(Path givenPath, String scenario) throws CannotWriteException {
        try {
            StoredResult older = StoredResult.read(givenPath.resolve(EXPECTED));
            if (!older.scenario().equals(scenario)) {
                throw new CannotWriteException(givenPath + " holds a test of '" + older.scenario()
                        + "', not a test of '" + scenario + "'; choose another --out");
            }
            return paths(older);
        } catch (DamagedResultException noTest) {
            return List.of();
        }
    }
}
