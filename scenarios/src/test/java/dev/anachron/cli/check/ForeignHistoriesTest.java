package dev.anachron.cli.check;

import dev.anachron.ProblemTable;
import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * The table of histories as people have them, {@code verdicts.txt}: what {@code check} finds about
 * each.
 */
class ForeignHistoriesTest {
    private static final Path TABLE =
            Path.of("src/test/resources/dev/anachron/histories/verdicts.txt");

    private static final Pattern OPTIONS = Pattern.compile("\\[(--.*)]$");
    private static final String LINE_BREAK_IN_SENTENCE =
            "(?<=.)\n(?=\\S)(?!It|history:|nothing-lost \\w+:)";

    /** Of its first line the type, and whether linearizability and what must not be lost hold. */
    private static final Pattern TOLD = Pattern.compile(
            "(?m)^history:[^,]+,\\s+([\\w-]+),.*$|^ +(linearizable|nothing-lost) +(.*)$|^(It[^;]*);"
                    + "|^(?:nothing-lost \\w+: (.*)|linearizability.* violated: .*(\\(If .*|\\(That .*))$");

    @TestFactory
    List<DynamicTest> whatIsFound(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("history");
        return new ProblemTable(TABLE).tests(input -> {
            Files.writeString(
                    file,
                    input.lines().stream()
                            .map(line -> line.substring(Math.min(2, line.length())) + "\n")
                            .collect(Collectors.joining()));
            List<String> arguments = new ArrayList<>(List.of("check", file.toString()));
            Matcher options = OPTIONS.matcher(input.title());
            if (options.find()) {
                arguments.addAll(List.of(options.group(1).split(" ")));
            }
            return told(arguments, file.toString());
        });
    }

    private static List<String> told(List<String> arguments, String file) {
        Ran ran = Ran.of(arguments.toArray(String[]::new));
        String text = (ran.out() + ran.err())
                .replace(file, "history")
                .replaceAll(LINE_BREAK_IN_SENTENCE, " ");
        List<String> told = new ArrayList<>();
        Matcher line = TOLD.matcher(text);
        StringBuilder words = new StringBuilder("exit " + ran.code());
        while (line.find()) {
            if (line.group(1) != null) {
                words.append(", ").append(line.group(1));
            } else if (line.group(2) != null) {
                words.append(", ").append(line.group(2)).append(' ').append(line.group(3));
            } else {
                told.add(
                        line.group(4) != null
                                ? line.group(4)
                                : line.group(5) != null ? line.group(5) : line.group(6));
            }
        }
        told.add(0, words.toString());
        return told;
    }
}
