package dev.anachron.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.library.Library;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.scenario.Scenario;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The commands on the page about textbooks. {@code EveryScenarioTest} runs the variants that they
 * name.
 */
class TextbooksTest {
    private static final Path PAGE = Path.of("../docs/reference/textbooks.md");
    private static final Pattern COMMAND =
            Pattern.compile("`anachron run ([a-z0-9-]+)((?: --variant [a-z0-9-]+)*)`");

    static Stream<Arguments> commands() throws IOException {
        return COMMAND.matcher(Files.readString(PAGE, StandardCharsets.UTF_8))
                .results()
                .map(command -> List.of(command.group(1), command.group(2)))
                .distinct()
                .map(command -> Arguments.of(command.get(0), command.get(1)));
    }

    @ParameterizedTest(name = "{0}{1}")
    @MethodSource("commands")
    void everyCommandNamesVariantsOfTheCatalogue(String scenario, String options) throws Exception {
        List<String> variants = Stream.of(options.split(" --variant ")).skip(1).toList();

        Loaded loaded = ScenarioLoader.load(
                new Library().find(scenario), new Overrides(List.of(), null, variants));

        assertThat(loaded.scenario().variants())
                .extracting(Scenario.Variant::name)
                .isNotEmpty()
                .containsAll(variants);
    }

    @Test
    void everyRowHasACommand() throws IOException {
        assertThat(Files.readAllLines(PAGE, StandardCharsets.UTF_8))
                .filteredOn(line -> line.startsWith("| ") && !line.contains("| run |"))
                .hasSizeGreaterThan(95)
                .allMatch(line -> COMMAND.matcher(line).find());
    }
}
