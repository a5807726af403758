package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Golden;
import dev.anachron.run.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The golden transcripts: what people see. They lie in {@code src/test/resources/golden}; after a
 * change on purpose, {@code -Danachron.golden=rewrite} rewrites them. Read the difference before
 * you commit it.
 *
 * <p>All hashes of runs are in one file, {@code hashes.txt}; a transcript has {@code <hash 1>} in
 * their places. So a change that touches hashes only is one difference. It means that simulations
 * changed.
 */
public final class Transcripts {
    static final Path FOLDER = Path.of("src", "test", "resources", "golden");
    private static final Path HASHES = FOLDER.resolve("hashes.txt");
    private static final Pattern HASH = Pattern.compile("\\b[0-9a-f]{64}\\b");

    /** What depends on the machine: its description, and how fast it is. */
    private static final Pattern FIGURES = Pattern.compile(
            "(?<=Anachron VERSION · )Java .*|[0-9.]+(?= million)|[0-9.]+(?= times the events)"
                    + "|(?<=\"(java|os|arch)\":\")[^\"]*|(?<=PerSecond\":)[0-9]+"
                    + "|(?<=\"(processors|plainQueues)\":)[0-9.]+");

    private Transcripts() {}

    /** A command and what it printed. */
    static String said(String command, Ran ran) {
        StringBuilder text = new StringBuilder("$ " + command + "\n").append(ran.out());
        ran.err().lines().forEach(line -> text.append("2> ").append(line).append('\n'));
        text.append("exit ").append(ran.code()).append("\n\n");
        return FIGURES.matcher(withoutVersion(text.toString())).replaceAll("#");
    }

    /** A release leaves the transcripts as they are. */
    private static String withoutVersion(String text) {
        return text.replace(Version.text(), "VERSION")
                .replace(Version.number(), "VERSION")
                .replaceAll("\\s*\"commit\" ?: ?\"[^\"]*\",", "");
    }

    static void compare(String name, String text) throws IOException {
        if (Golden.isRewritten()) {
            write(name, text);
        }
        assertThat(text).isEqualTo(read(name));
    }

    /** A transcript as the program printed it, hashes included. */
    public static String read(String name) throws IOException {
        String text = Files.readString(FOLDER.resolve(name)).replace("\r\n", "\n");
        for (String line : hashes(name)) {
            String[] words = line.split(" +");
            text = text.replace("<hash " + words[1] + ">", words[2]);
        }
        return text;
    }

    private static void write(String name, String text) throws IOException {
        Map<String, Integer> numbers = new LinkedHashMap<>();
        String masked = HASH.matcher(text)
                .replaceAll(found -> "<hash "
                        + numbers.computeIfAbsent(found.group(), hash -> numbers.size() + 1) + ">");
        Files.createDirectories(FOLDER.resolve(name).getParent());
        Files.writeString(FOLDER.resolve(name), masked);

        List<String> lines = new ArrayList<>(allHashes());
        lines.removeIf(line -> belongsTo(name, line));
        numbers.forEach((hash, number) -> lines.add(name + " " + number + " " + hash));
        // Two digits sort after one: the numbers of a transcript count as numbers.
        lines.sort((a, b) -> {
            String[] left = a.split(" ");
            String[] right = b.split(" ");
            int byName = left[0].compareTo(right[0]);
            return byName != 0
                    ? byName
                    : Integer.compare(Integer.parseInt(left[1]), Integer.parseInt(right[1]));
        });
        Files.write(HASHES, lines);
    }

    /** The names of the transcripts that {@code hashes.txt} speaks of. */
    static List<String> named() throws IOException {
        return allHashes().stream().map(line -> line.split(" ")[0]).distinct().toList();
    }

    private static List<String> hashes(String name) throws IOException {
        return allHashes().stream().filter(line -> belongsTo(name, line)).toList();
    }

    private static boolean belongsTo(String name, String line) {
        return line.startsWith(name + " ");
    }

    private static List<String> allHashes() throws IOException {
        if (!Files.exists(HASHES)) {
            return List.of();
        }
        try (Stream<String> lines = Files.lines(HASHES)) {
            return lines.toList();
        }
    }
}
