package dev.anachron.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Golden;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Source;
import dev.anachron.load.measured.MeasuredFiles;
import dev.anachron.load.variant.WrittenFor;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Each scenario of the catalogue names the set-ups that its text is about, so that a changed copy
 * does not show the text. After changing a set-up, read the text again and run this with {@code
 * -Danachron.golden=rewrite}.
 */
class WrittenForTest {
    @Test
    void theTextOfEachScenarioIsTiedToItsSetUps() throws Exception {
        List<Path> files;
        try (Stream<Path> all = Files.walk(Path.of("catalogue"))) {
            files = all.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
        assertThat(files).isNotEmpty();
        for (Path file : files) {
            String text = Files.readString(file);
            if (text.contains("\nparameters:")) {
                continue; // each choice is a set-up of its own
            }
            String line = writtenForLine(new Source(file.toString(), text)) + "\n";
            if (Golden.isRewritten()) {
                String bare = text.replaceFirst("(?m)^written-for:.*\n", "");
                Files.writeString(
                        file,
                        bare.contains("\nvariants:")
                                ? bare.replace("\nvariants:", "\n" + line + "variants:")
                                : bare + line);
            }
            assertThat(Files.readString(file)).as(file.toString()).contains(line);
        }
    }

    /** The line that ties a scenario's text to its present set-ups. */
    private static String writtenForLine(Source source) throws InvalidScenarioException {
        Problems problems = new Problems();
        Tree.Mapping root = source.keys("a scenario", problems);
        return WrittenFor.of(new MeasuredFiles(source, problems).inline(root)).line();
    }
}
