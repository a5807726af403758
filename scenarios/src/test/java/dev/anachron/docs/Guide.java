package dev.anachron.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The steps that a page asks its reader to take.
 *
 * <ul>
 *   <li>A block after a sentence that ends with {@code `name.ext`:} is a file.
 *   <li>In a block of text or shell that begins with "$ ", such lines are commands and the others
 *       their output. In any other, each line is a command. So is {@code `anachron …`} in a
 *       sentence.
 *   <li>A link to the README gives the reader the files that it shows.
 *   <li>A command ends with exit code 0, unless it has a comment such as "# exit 1".
 * </ul>
 */
final class Guide {
    private static final Pattern PART = Pattern.compile(
            "(?:`(?<file>[\\w./-]+\\.\\w+)`:\\s+)?^ *```(?<language>\\w*)\n(?<block>.*?)^ *```"
                    + "|`(?<inline>(?:\\./)?anachron\\s[^`]+)`"
                    + "|\\]\\((?<link>\\.\\./(?:examples|labs)/[^)#]+)"
                    + "|\\]\\((?<readme>\\.\\./\\.\\./README\\.md)",
            Pattern.DOTALL | Pattern.MULTILINE);
    private static final List<String> TERMINAL =
            List.of("", "text", "sh", "bash", "shell", "console");

    private Guide() {}

    sealed interface Step {}

    record ShownFile(String name, String text) implements Step {}

    record LinkedFile(String link) implements Step {}

    record Command(String line, int exitCode, String shown) implements Step {
        private static final Pattern EXIT = Pattern.compile("# exit (\\d+)");
        private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\S)+");

        static Command of(String line, String shown) {
            Matcher exit = EXIT.matcher(line);
            return new Command(
                    line.replaceFirst("\\s#.*", "").strip(),
                    exit.find() ? Integer.parseInt(exit.group(1)) : 0,
                    shown);
        }

        List<String> words() {
            return WORD.matcher(line)
                    .results()
                    .map(word -> word.group().replaceAll("(['\"])(.*?)\\1", "$2"))
                    .toList();
        }

        /** "…" alone stands for any lines, and within a line for a part of it. */
        boolean shows(String output) {
            return shown.isEmpty()
                    || output.matches(shown.lines()
                            .map(row -> row.strip().equals("…")
                                    ? "(?s:.*\n)?"
                                    : Pattern.quote(row).replace("…", "\\E.*\\Q") + "\n")
                            .collect(Collectors.joining()));
        }
    }

    static List<Step> steps(String page) throws IOException {
        List<Step> steps = new ArrayList<>();
        Matcher part = PART.matcher(page);
        while (part.find()) {
            if (part.group("link") != null) {
                steps.add(new LinkedFile(part.group("link")));
            } else if (part.group("readme") != null) {
                steps(Files.readString(Path.of("../README.md"))).stream()
                        .filter(ShownFile.class::isInstance)
                        .forEach(steps::add);
            } else if (part.group("inline") != null) {
                steps.add(Command.of(part.group("inline"), ""));
            } else if (TERMINAL.contains(part.group("language"))) {
                steps.addAll(commands(part.group("block").replace("\\\n", "")));
            } else if (part.group("file") != null) {
                steps.add(new ShownFile(part.group("file"), part.group("block")));
            }
        }
        return steps;
    }

    private static List<Command> commands(String block) {
        if (block.startsWith("$ ")) {
            return Pattern.compile("(?m)^\\$ ")
                    .splitAsStream(block)
                    .skip(1)
                    .map(text -> text.split("\n", 2))
                    .map(parts -> Command.of(parts[0], parts[1]))
                    .toList();
        }
        return block.lines()
                .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                .flatMap(Pattern.compile(" && ")::splitAsStream)
                .map(line -> Command.of(line, ""))
                .toList();
    }
}
