package dev.anachron.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptLinkerTest {
    @Test
    void aModuleFollowsItsImportsAndKeepsAllItsCode() {
        Map<String, String> files = Map.of(
                "a.js",
                "import { two } from './b.js';\n/**\n * why\n */\nuse(two\n  * 3);",
                "b.js",
                "export const two = 2;");
        assertThat(ScriptLinker.link("a.js", name -> files.getOrDefault(name, "")))
                .containsSubsequence("let two;", "const two = 2;", "use(two\n* 3);")
                .doesNotContain("why", "import");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "export let n = 1;",
                "import { n as m } from './b.js';",
                "import './a.js';",
                "import './b.js';\nexport const n = 1;"
            })
    void whatWouldChangeItsMeaningIsRefused(String source) {
        assertThatThrownBy(() -> ScriptLinker.link(
                        "a.js", name -> name.equals("a.js") ? source : "export const n = 2;"))
                .hasMessageStartingWith("a.js");
    }

    @Test
    void aCircleIsRefusedWithItsModules() {
        assertThatThrownBy(() -> ScriptLinker.link(
                        "a.js",
                        name -> name.equals("b.js") ? "import './c.js';" : "import './b.js';"))
                .hasMessage("b.js → c.js → b.js is a circle of imports");
    }
}
