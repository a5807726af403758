package dev.anachron.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Golden;
import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each command of the gallery draws the picture above it. {@code -Danachron.golden=rewrite}
 * replaces the pictures.
 */
@Tag("long")
public class GalleryTest {
    private static final Path DOCS = Path.of("../docs");
    private static final Path SYLLABUS =
            Path.of("src/main/resources/dev/anachron/run/course/syllabus.yaml");
    private static final Pattern ENTRY = Pattern.compile(
            "### (.+)\n\n(?:.+\n\n)?!\\[.+]\\((.+)\\)\n\n```sh\nanachron (.+) {2}# (.+)\n```");

    public record Entry(String question, Path picture, List<String> command, String chart) {
        public String scenario() {
            return command.get(1);
        }

        @Override
        public String toString() {
            return scenario();
        }
    }

    public static List<Entry> entries() throws IOException {
        String page = Files.readString(DOCS.resolve("gallery.md"));
        List<Entry> entries = ENTRY.matcher(page)
                .results()
                .map(found -> new Entry(
                        found.group(1),
                        DOCS.resolve(found.group(2)),
                        List.of(found.group(3).split(" ", -1)),
                        found.group(4)))
                .toList();
        assertThat(page.lines().filter(line -> line.startsWith("!["))).hasSize(entries.size());
        return entries;
    }

    @ParameterizedTest
    @MethodSource("entries")
    void theCommandDrawsThePicture(Entry entry, @TempDir Path out) throws IOException {
        List<String> words = new ArrayList<>(entry.command);
        words.replaceAll(word ->
                word.endsWith(".yaml") ? DOCS.resolve("examples").resolve(word).toString() : word);
        words.addAll(List.of("--out", out.toString()));
        Ran ran = Ran.of(words.toArray(String[]::new));
        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ran.out()).contains(entry.question.substring(0, 30));
        assertThat(ran.err()).doesNotContain("Note:");
        Path drawn = out.resolve("charts").resolve(entry.chart);
        if (Golden.isRewritten()) {
            Files.copy(drawn, entry.picture, StandardCopyOption.REPLACE_EXISTING);
        }
        assertThat(Files.mismatch(drawn, entry.picture))
                .as("%s has changed: rewrite it, and look at it", entry.picture)
                .isEqualTo(-1);
    }

    /** A picture has the name of its lesson, also if a scripted example draws it. */
    @Test
    void itBeginsWithTheLessonsOfTheCourse() throws IOException {
        String[] course = Pattern.compile("(?m)^ {2}- scenario: (.+)")
                .matcher(Files.readString(SYLLABUS))
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toArray(String[]::new);
        assertThat(course).isNotEmpty();
        assertThat(entries())
                .extracting(entry -> entry.picture.getFileName().toString().replace(".svg", ""))
                .startsWith(course);
    }

    @Test
    void itsPicturesTakeAtMostTwoMegabytes() throws IOException {
        List<Path> shown = entries().stream().map(Entry::picture).toList();
        try (Stream<Path> files = Files.list(DOCS.resolve("pictures/gallery"))) {
            assertThat(files).containsExactlyInAnyOrderElementsOf(shown);
        }
        assertThat(shown.stream().mapToLong(file -> file.toFile().length()).sum())
                .isLessThanOrEqualTo(2_000_000);
    }
}
