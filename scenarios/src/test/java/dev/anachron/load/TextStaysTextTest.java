package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.scenario.Scenario.Variant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A user's text keeps every character, however it is given and however often it is written. */
class TextStaysTextTest {
    private static final String SCENARIO = """
            name: s
            duration: 1s
            cluster: { protocol: raft, nodes: 1 }
            clients: [ { name: c1 } ]
            script:
              - { at: 400ms, client: c1, write: { x: VALUE }, note: NOTE }
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "&lt;",
                "say &quot;hi&quot;",
                "می\u200cخواهم",
                "👩\u200d🔬",
                "01067",
                "5",
                "1,000.50",
                "５",
                "a,\u00a0“b”, c – d…",
                "null",
                "Room #12"
            })
    void inQuotes(String text) throws Exception {
        for (String quoted : List.of('"' + text + '"', "'" + text + "'")) {
            String file = scenario(quoted, quoted);
            Loaded loaded = load(file);
            List<String> sets = List.of("script.1.write.x=" + quoted, "script.1.note=" + quoted);
            String variant = scenario("1", "n") + "run: [v]\nvariants:\n  v: { script.1.write.x: "
                    + quoted + ", script.1.note: " + quoted + " }\n";
            assertThat(value(load(scenario("1", "n"), sets))).isEqualTo(new Value.Text(text));
            for (Loaded one : List.of(
                    loaded,
                    load(loaded.resolvedYaml()),
                    load(EditableScenario.of(loaded.resolvedYaml())
                            .with("seed", "2")
                            .yaml()),
                    load(file.replace("at: ", "at:\u00a0").replace("raft", "&quot;raft&quot;")),
                    load(scenario(quoted, "n"), sets),
                    load(load(variant).variantYaml("v")))) {
                assertThat(value(one)).isEqualTo(new Value.Text(text));
                assertThat(first(one).captions().get(0).text()).isEqualTo(text);
                assertThat(one.notices()).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a &amp; b", "می\u200cخواهم", "it’s – so…"})
    void withoutQuotes(String text) throws Exception {
        assertThat(value(load(scenario(text, "n")))).isEqualTo(new Value.Text(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-5", "−5", "-５", "-5\u00a0"})
    void aNumberWithoutQuotesIsANumber(String number) throws Exception {
        assertThat(value(load(scenario(number, "n")))).isEqualTo(Value.of(-5));
    }

    @Test
    void aKnobOffersTexts() throws Exception {
        String file = scenario("\"01\"", "n")
                + "knobs: [ { path: script.1.write.x, label: x, choices: [\"01\", \"2\", 2] } ]\n";
        assertThat(ScenarioKnobs.of(new Source("s.yaml", file), Overrides.NONE)
                        .get(0)
                        .values())
                .containsExactly("\"01\"", "\"2\"", "2");
    }

    @Test
    void whatWouldBeRefusedIsRepaired() throws Exception {
        String expect = "expect: { stale-reads: \"&gt;= 0\", availability: \"≥\u00a099%\" }\n";
        Loaded loaded = load(scenario("1", "“First, a write”") + expect);
        assertThat(first(loaded).captions().get(0).text()).isEqualTo("First, a write");
        assertThat(loaded.resolvedYaml()).contains("\">= 0\"", "\">= 99%\"");
    }

    @Test
    void aTextThatACommentCutsOffGetsANotice() throws Exception {
        String steps = SCENARIO.substring(0, SCENARIO.indexOf("  - ")) + """
                  - at: 400ms
                    note: Step #1 is done
                    client: c1 #the only one
                    write:
                      room: Room #12
                  - at: 500ms
                    note: The end # a comment
                """;
        assertThat(load(steps).notices())
                .containsExactly(
                        "s.yaml:7:11: notice: '#1 is done' is a comment; put quotes around a text"
                                + " with a #: \"Step #1 is done\"",
                        "s.yaml:10:13: notice: '#12' is a comment; put quotes around a text with a"
                                + " #: \"Room #12\"");
    }

    private static String scenario(String value, String note) {
        return SCENARIO.replace("VALUE", value).replace("NOTE", note);
    }

    private static Loaded load(String text) throws InvalidScenarioException {
        return load(text, List.of());
    }

    private static Loaded load(String text, List<String> sets) throws InvalidScenarioException {
        Overrides overrides = new Overrides(sets, null, List.of());
        return ScenarioLoader.load(new Source("s.yaml", text), overrides);
    }

    private static Variant first(Loaded loaded) {
        return loaded.scenario().variants().get(0);
    }

    private static Value value(Loaded loaded) {
        return ((Command.Write) first(loaded).setup().script().get(0).command()).value();
    }
}
