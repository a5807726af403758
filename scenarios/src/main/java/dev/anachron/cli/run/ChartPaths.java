package dev.anachron.cli.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Names the two charts that most users look for among the files of a result. */
final class ChartPaths {
    private ChartPaths() {}

    /** With several variants, these are the charts that compare them. */
    static List<String> lines(Path folder) {
        return Stream.concat(
                        line("Latency: ", "latency", folder),
                        line("Staleness: ", "staleness", folder))
                .toList();
    }

    private static Stream<String> line(String label, String chart, Path folder) {
        return Stream.of(chart + "-by-variant.png", chart + ".png")
                .map(folder.resolve("charts")::resolve)
                .filter(Files::exists)
                .limit(1)
                .map(file -> label + file);
    }
}
