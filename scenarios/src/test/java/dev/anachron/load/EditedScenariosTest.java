package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.Sample;
import dev.anachron.library.Library;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A student's first edit is to delete the faults. */
@Tag("long")
class EditedScenariosTest {
    private static final Pattern FAULTS = Pattern.compile("(?m)^faults:.*\n(?:[ #].*\n)*");

    static List<String> withFaults() throws Exception {
        List<String> names = new ArrayList<>();
        for (String name : new Library().names()) {
            if (FAULTS.matcher(text(name)).find()) {
                names.add(name);
            }
        }
        return Sample.of(names, 4);
    }

    @ParameterizedTest
    @MethodSource("withFaults")
    void withoutItsFaultsAScenarioLoadsOrNamesTheLineToChange(String name) throws Exception {
        String edited = FAULTS.matcher(text(name)).replaceAll("");
        try {
            assertThat(load(edited).scenario().variants()).isNotEmpty();
        } catch (InvalidScenarioException e) {
            assertThat(e.problems()).allSatisfy(problem -> {
                assertThat(problem.text())
                        .contains("but the scenario has no 'faults'; delete this change");
                assertThat(edited.lines().toList().get(problem.line() - 1)).contains("faults.");
            });
        }
    }

    @Test
    void aKnobWithoutItsTargetIsLeftOut() throws Exception {
        String edited = FAULTS.matcher(text("dethroned-leader")).replaceAll("faults:\n");
        assertThat(load(edited).notices())
                .singleElement()
                .asString()
                .endsWith("this knob is left out: the scenario has no 'faults'");
        assertThat(ScenarioKnobs.of(new Source("edited.yaml", edited), Overrides.NONE))
                .hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        path: faults.1.fro, range: 1s..5s                    | 'faults.1' has no 'fro'; did you mean 'for'?
        path: faults.2.for, range: 1s..5s                    | 'faults' has no '2'
        path: faults.1.for, range: 1..8                      | which has another unit than the range
        path: faults.1.at, range: 1s..20s                    | does not take faults.1.at = 20s
        path: cluster.settings.reads, choices: [local, lesae] | did you mean 'lease'?
        """)
    void theAuthorLearnsWhyAKnobIsLeftOut(String knob, String reason) throws Exception {
        String edited = text("dethroned-leader")
                .replace("knobs:\n", "knobs:\n  - { label: Mine, " + knob + " }\n");
        assertThat(load(edited).notices())
                .singleElement()
                .asString()
                .contains("this knob is left out", reason);
    }

    @Test
    void aKnobWhoseRangeNoLongerFitsIsLeftOut() throws Exception {
        assertThat(load(text("dethroned-leader").replace("at: 2s, for: 4s", "at: 2s, for: 100ms"))
                        .notices())
                .anyMatch(notice -> notice.contains("this knob is left out"));
    }

    @Test
    void theErrorNamesTheVariantAndTheDeletedFault() {
        assertThatThrownBy(() -> load("""
                duration: 2s
                cluster: { protocol: raft, nodes: 3 }
                faults:
                  - { at: 1s, crash: n1 }
                variants:
                  longer: { faults.2.for: 1s }
                """))
                .hasMessageContaining(
                        "edited.yaml:6:13: the variant 'longer' changes faults.2.for, but faults has 1 item");
    }

    private static String text(String name) throws Exception {
        return new Library().find(name).text();
    }

    private static Loaded load(String text) throws InvalidScenarioException {
        return ScenarioLoader.load(new Source("edited.yaml", text), Overrides.NONE);
    }
}
