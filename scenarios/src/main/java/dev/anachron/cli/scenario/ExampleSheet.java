package dev.anachron.cli.scenario;

import dev.anachron.load.InvalidScenarioException;
import dev.anachron.text.Resources;

import java.io.PrintWriter;
import java.util.List;

/** Complete example lines for scenarios, in one paragraph per section. */
public final class ExampleSheet {
    private ExampleSheet() {}

    public static List<String> lines() {
        return Resources.text(ExampleSheet.class, "examples.txt").lines().toList();
    }

    /** Prints the problems, and then the examples for their sections. */
    public static void printProblems(
            InvalidScenarioException invalid, PrintWriter out, PrintWriter err) {
        invalid.problems().forEach(out::println);
        out.flush();
        if (invalid.paths().isEmpty()) {
            return;
        }
        for (String paragraph : String.join("\n", lines()).split("\n\n", -1)) {
            List<String> lines = paragraph.lines().toList();
            List<String> wanted = invalid.paths().stream()
                    .flatMap(path -> select(lines, path).stream())
                    .toList();
            if (!wanted.isEmpty()) {
                err.println();
                lines.stream().filter(wanted::contains).forEach(err::println);
            }
        }
        err.println();
        err.println("For examples of all sections, type: anachron help validate");
    }

    /** Selects no lines for another section, and of the faults only the kind that the path names. */
    private static List<String> select(List<String> lines, List<String> path) {
        if (path.stream()
                .noneMatch(key -> lines.stream().anyMatch(line -> line.startsWith(key + ":")))) {
            return List.of();
        }
        List<String> kind = lines.stream()
                .filter(line -> line.equals("faults:")
                        || path.stream()
                                .anyMatch(key -> line.replace("for: 2s, ", "")
                                        .contains("at: 1s, " + key + ":")))
                .toList();
        return kind.size() > 1 ? kind : lines;
    }
}
