package dev.anachron.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.json.JsonMapper;

/** Jackson's mapper says what is right. */
class JsonTreeTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " null ",
                "[[], {}, [null, true, false]]",
                "[0, -1, 2147483648, 9223372036854775808, 1.0, 0.1, 1e400, -0.0]",
                "{\"a\": {\"\": \"\\u00e4\\n\"}, \"b\": [1, {\"c\": 2}]}",
                "{\"a\": 1, \"a\": 2}"
            })
    void theTreeIsThatOfTheMapper(String text) {
        assertThat(JsonTree.of(text)).isEqualTo(JsonMapper.shared().readTree(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "[1,", "{\"a\"", "{\"a\":}", "[1}", "]", "{} {}", "1 x", "\"a"})
    void whatTheMapperRefusesIsRefused(String text) {
        assertThatThrownBy(() -> JsonMapper.shared().readTree(text))
                .isInstanceOf(JacksonException.class);
        assertThatThrownBy(() -> JsonTree.of(text)).isInstanceOf(JacksonException.class);
    }

    @Test
    void aKeyThatIsThereTwiceCanBeRefused() {
        assertThatThrownBy(() -> JsonTree.strict("[{\"a\": 1, \"a\": 2}]"))
                .isInstanceOf(JsonTree.KeyTwiceException.class);
    }

    @Test
    void depthHasALimit() {
        assertThatThrownBy(() -> JsonTree.of("[".repeat(100_000)))
                .isInstanceOf(StreamConstraintsException.class);
    }
}
