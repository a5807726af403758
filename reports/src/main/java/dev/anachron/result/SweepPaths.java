package dev.anachron.result;

import static dev.anachron.result.SweepFolder.CHARTS;
import static dev.anachron.result.SweepFolder.LINES;
import static dev.anachron.result.SweepFolder.PAGE;
import static dev.anachron.result.SweepFolder.SCENARIO;
import static dev.anachron.result.SweepFolder.SUMMARY;
import static dev.anachron.result.SweepFolder.TABLE;
import static dev.anachron.result.SweepFolder.UNFINISHED;

import dev.anachron.check.SubjectNames;
import dev.anachron.subject.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files that Anachron wrote in the folder of a sweep. */
final class SweepPaths {
    private static final Pattern UNLISTED_CHART = Pattern.compile(
            "(?:curve|percentiles|latency-throughput|latency-staleness|curve-(.+?))(-\\d+)?\\.(?:png|svg)");

    private SweepPaths() {}

    static List<String> in(Path folder) throws IOException, CannotWriteException {
        List<String> paths = new ArrayList<>();
        Path summary = folder.resolve(SUMMARY);
        if (Files.exists(summary)) {
            paths.addAll(List.of(LINES, SUMMARY, PAGE, SCENARIO));
            // A sweep whose summary.json has no answer has no table and no charts.
            if (JsonTree.of(Files.readString(summary)).has("answer")) {
                paths.addAll(forReaders(folder));
            }
        }
        Path unfinished = folder.resolve(UNFINISHED);
        WrittenFiles preview = preview(unfinished);
        for (String path : preview.paths()) {
            preview.checkReplaceable(path);
        }
        Stream.of(
                        preview.paths().stream(),
                        Stream.of(WrittenFiles.LIST, CHARTS + "/"),
                        FreshFolder.names(unfinished).stream().filter(SweepFolder::isWorkFile))
                .flatMap(names -> names)
                .forEach(path -> paths.add(UNFINISHED + "/" + path));
        return paths;
    }

    /** The page, table and charts of an interrupted sweep. */
    static WrittenFiles preview(Path unfinished) throws IOException, CannotWriteException {
        return WrittenFiles.in(unfinished, SweepFolder.PREVIEW, SweepPaths::forReaders);
    }

    /**
     * The page, table and charts. Without a list of its files, a sweep's charts are recognised by
     * name.
     */
    private static List<String> forReaders(Path folder) throws IOException {
        List<String> paths = new ArrayList<>(List.of(PAGE, TABLE, CHARTS + "/"));
        if (Files.exists(folder.resolve(WrittenFiles.LIST))) {
            paths.addAll(WrittenFiles.namesOnly(folder));
            return paths;
        }
        List<String> charts = FreshFolder.names(folder.resolve(CHARTS));
        for (String name : charts) {
            Matcher chart = UNLISTED_CHART.matcher(name);
            if (chart.matches()
                    && charts.contains(name.replace(".png", ".svg"))
                    && (chart.group(1) == null || isSubject(chart.group(1)))) {
                paths.add(CHARTS + "/" + name);
            }
        }
        return paths;
    }

    private static boolean isSubject(String name) {
        return !(SubjectNames.parse(name) instanceof Subject.Unknown);
    }
}
