package dev.anachron.docs;

import dev.anachron.library.Library;
import dev.anachron.load.Heading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * {@code docs/reference/scenarios.md} lists the scenarios that come with the program, by their
 * folders.
 */
class ScenariosReferenceTest {
    private static final Path CATALOGUE = Path.of("catalogue");

    @Test
    void thePageHasEveryScenario() throws IOException {
        StringBuilder page = new StringBuilder("""
                # Scenarios

                `./anachron run NAME` runs one, `./anachron show NAME` prints it, `./anachron list --tag TAG` lists those with a tag.
                """);
        Map<String, Heading> headings = new Library()
                .headings().stream().collect(Collectors.toMap(Heading::name, Function.identity()));
        for (Path family : sorted(CATALOGUE)) {
            page.append("\n## ")
                    .append(family.getFileName())
                    .append("\n\n| scenario | question | tags |\n|---|---|---|\n");
            for (Path file : sorted(family)) {
                String name = file.getFileName().toString().replace(".yaml", "");
                Heading heading = Objects.requireNonNull(headings.get(name));
                page.append("| `" + name + "` | " + heading.question() + " | "
                        + String.join(", ", heading.tags()) + " |\n");
            }
        }
        Generated.check("scenarios.md", page.toString());
    }

    private static List<Path> sorted(Path folder) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            return children.sorted().toList();
        }
    }
}
