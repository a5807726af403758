package dev.anachron.program.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RawObjectTest {
    @Test
    void valuesKeepTheirText() throws Exception {
        RawObject object = RawObject.of(
                " {\"a\": 1.50 , \"b\":[1, {\"x\": null}], \"c\":\"\\u00e4\\n\",\"d\":-7,\"e\":true} ");
        assertThat(object.line())
                .isEqualTo(
                        "{\"a\":1.50,\"b\":[1, {\"x\": null}],\"c\":\"\\u00e4\\n\",\"d\":-7,\"e\":true}");
        assertThat(object.text("c")).isEqualTo("ä\n");
        assertThat(object.number("d")).isEqualTo(-7);
        assertThat(object.number("a")).isNull();
        assertThat(RawObject.items("[1, \"b\" , [2]]")).containsExactly("1", "\"b\"", "[2]");
        assertThat(RawObject.items("{}")).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "7", "hello", "{", "{\"a\":}", "{\"a\":1} x", "{\"a\":1}{}", "{a:1}"})
    void anythingElseIsRefused(String text) {
        assertThatThrownBy(() -> RawObject.of(text))
                .isInstanceOf(RawObject.MalformedException.class);
    }
}
