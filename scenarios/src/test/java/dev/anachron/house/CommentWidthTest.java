package dev.anachron.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Comments are no wider than the code. The formatter wraps neither Javadoc nor scripts. */
class CommentWidthTest {
    private static final int COLUMNS = 100;
    private static final Pattern SOURCE_FILE = Pattern.compile(".*\\.(java|js|cjs|css)");
    private static final Pattern COMMENT_START = Pattern.compile(" *(//|/\\*|\\* )");

    @ParameterizedTest
    @ValueSource(strings = {"sim-core", "reports", "scenarios", "docs"})
    void commentsAreWrappedAt100Columns(String folder) throws IOException {
        List<Path> files = sourceFiles(Path.of("..", folder));
        List<String> tooWide = new ArrayList<>();
        for (Path file : files) {
            List<String> lines = Files.readAllLines(file);
            for (int i = 0; i < lines.size(); i++) {
                String line = lines.get(i);
                if (line.length() > COLUMNS && COMMENT_START.matcher(line).lookingAt()) {
                    tooWide.add(file + ":" + (i + 1));
                }
            }
        }

        assertThat(files).isNotEmpty();
        assertThat(tooWide).as("comments of more than %d columns", COLUMNS).isEmpty();
    }

    /** The search does not enter {@code target}, which another build may be changing. */
    private static List<Path> sourceFiles(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            for (Path entry : entries) {
                if (SOURCE_FILE.matcher(entry.toString()).matches()) {
                    files.add(entry);
                } else if (Files.isDirectory(entry) && !entry.endsWith("target")) {
                    files.addAll(sourceFiles(entry));
                }
            }
        }
        return files;
    }
}
