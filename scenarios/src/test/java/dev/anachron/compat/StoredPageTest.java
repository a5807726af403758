package dev.anachron.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.result.JsonTree;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** A page can run its scenario again. In a result of format 1, a rate meant closed arrivals. */
class StoredPageTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"6f7b132, result, ''", "a291d62, results, merged-cart"})
    void aRewrittenPageHasClosedClientsAndItsKnobs(String version, String archive, String name)
            throws Exception {
        Path result = Archives.unpacked(version, archive, folder).resolve(name);
        JsonNode stored = JsonTree.of(JsonTree.of(Files.readString(result.resolve("report.json")))
                .path("request")
                .asString());

        // The second time, the command reads what the first one left in the folder.
        for (int time = 1; time <= 2; time++) {
            Ran ran = Ran.of("report", result.toString(), "--charts", "none");
            assertThat(ran.code()).as(ran.err()).isZero();

            JsonNode request = request(result.resolve("report.html"));
            String yaml = request.path("yaml").asString();
            assertThat(yaml.lines().filter(line -> line.contains("rate: ")))
                    .isNotEmpty()
                    .allMatch(line -> line.contains("arrivals: closed"));
            assertThat(ScenarioLoader.load(new Source("page.yaml", yaml), Overrides.NONE)
                            .scenario()
                            .variants()
                            .get(0)
                            .setup()
                            .clients())
                    .noneMatch(client -> client.settings().insistence().open());
            assertThat(request.path("knobs")).isNotEmpty().isEqualTo(stored.path("knobs"));
        }
    }

    private static JsonNode request(Path page) throws Exception {
        String beginning = "<script type=\"application/json\" data-request>";
        String html = Files.readString(page);
        assertThat(html).contains(beginning);
        int start = html.indexOf(beginning) + beginning.length();
        return JsonTree.of(html.substring(start, html.indexOf("</script>", start)));
    }
}
