package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.generated.Document;
import dev.anachron.generated.ScenarioGenerator;
import dev.anachron.library.Library;
import dev.anachron.load.document.ScenarioSchema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The schema for editors agrees with the loader. */
@Tag("long")
class SchemaTest {
    private static final int GENERATED = 200;
    private static final JsonNode SCHEMA = new JsonMapper().readTree(ScenarioSchema.text());
    private static final SchemaValidator VALIDATOR = new SchemaValidator(SCHEMA);
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Library LIBRARY = new Library();

    @Test
    void itAcceptsTheCatalogue() throws Exception {
        for (String name : LIBRARY.names()) {
            assertThat(VALIDATOR.errors(YAML.readTree(LIBRARY.find(name).text())))
                    .as(name)
                    .isEmpty();
        }
    }

    @Test
    void itAcceptsGeneratedScenarios() {
        int loaded = 0;
        for (int number = 1; number <= GENERATED; number++) {
            Document scenario = ScenarioGenerator.numbered(number);
            if (isLoaded(scenario)) {
                loaded++;
                assertThat(VALIDATOR.errors(YAML.readTree(scenario.yaml())))
                        .as(scenario.yaml())
                        .isEmpty();
            }
        }
        assertThat(loaded).isGreaterThan(GENERATED / 2);
    }

    private static boolean isLoaded(Document scenario) {
        try {
            scenario.load();
            return true;
        } catch (InvalidScenarioException refused) {
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dethroned-leader   | duration:                | duraton:
            dethroned-leader   | nodes:                   | ndoes:
            dethroned-leader   | protocol: raft           | protocol: rfat
            dethroned-leader   | protocol: raft           | protocol: quorum
            dethroned-leader   | heartbeat:               | heartbaet:
            dethroned-leader   | reads: local             | reads: locl
            dethroned-leader   | median:                  | medain:
            dethroned-leader   | rate:                    | rat:
            dethroned-leader   | register:                | regster:
            dethroned-leader   | keys:                    | kyes:
            dethroned-leader   | partition:               | partiton:
            dethroned-leader   | label:                   | lable:
            dethroned-leader   | reason:                  | raeson:
            dethroned-leader   | log-matching:            | log-matchng:
            dethroned-leader   | linearizable: holds      | linearizable: hold
            dethroned-leader   | cluster.settings.reads:  | cluster.setings.reads:
            clock-jump-lease   | jump:                    | jmup:
            chaos              | havoc:                   | havok:
            write-skew         | transaction:             | transation:
            synchronous-commit | system: postgresql       | system: postgres
            """)
    void itRejectsWhatTheLoaderCallsUnknown(String scenario, String right, String wrong)
            throws Exception {
        String text = LIBRARY.find(scenario).text().replace(right, wrong);
        assertThatThrownBy(
                        () -> ScenarioLoader.load(new Source("wrong.yaml", text), Overrides.NONE))
                .isInstanceOf(InvalidScenarioException.class);
        assertThat(VALIDATOR.errors(YAML.readTree(text))).isNotEmpty();
    }

    @Test
    void everySectionHasADescription() {
        SCHEMA.get("properties")
                .forEachEntry((key, rule) ->
                        assertThat(rule.has("description")).as(key).isTrue());
    }
}
