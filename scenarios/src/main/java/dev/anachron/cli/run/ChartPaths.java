package dev.anachron.cli.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Names the two pictures that most users look for among the files of a result. */
final class ChartPaths {
    private ChartPaths() {}

    static List<String> lines(Path folder) {
        return Stream.concat(line("Overview: ", "overview", folder), line("Why: ", "why", folder))
                .toList();
    }

    private static Stream<String> line(String label, String chart, Path folder) {
        return Stream.of(folder.resolve("charts").resolve(chart + ".png"))
                .filter(Files::exists)
                .map(file -> label + file);
    }
}
