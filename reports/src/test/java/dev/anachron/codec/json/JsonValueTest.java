package dev.anachron.codec.json;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Digits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class JsonValueTest {
    @Test
    void everyCharacterIsWrittenAsJacksonWritesIt() {
        StringBuilder all = new StringBuilder();
        for (char character = 0; character < 0x300; character++) {
            all.append(character);
        }
        String text = all.append("\u2028 \ufeff \ud83d\ude00").toString();

        assertThat(JsonValue.of(text).line()).isEqualTo(new JsonMapper().writeValueAsString(text));
    }

    @Test
    void partsAreIndented() {
        JsonObject object = new JsonObject();
        object.put("text", "a\nb");
        object.put("none", (BigDecimal) null);
        object.put("number", Digits.rounded(1200.0004, 3));
        object.putObject("empty");
        JsonArray array = object.putArray("array");
        array.add(1);
        array.addObject().put("yes", true);
        array.addArray();
        assertThat(object.pretty()).isEqualTo("""
                {
                  "text" : "a\\nb",
                  "none" : null,
                  "number" : 1200,
                  "empty" : { },
                  "array" : [
                    1,
                    {
                      "yes" : true
                    },
                    [ ]
                  ]
                }
                """);
    }

    @Test
    void halfAPairOfSurrogatesIsEscaped() {
        assertThat(JsonValue.of("\ude00a\ud83d").line()).isEqualTo("\"\\uDE00a\\uD83D\"");
    }

    @ParameterizedTest
    @ValueSource(
            longs = {
                0,
                9,
                10,
                999_999_999,
                1_000_000_000,
                Integer.MAX_VALUE,
                1L << 31,
                3_000_000_007L,
                Integer.MAX_VALUE * 1_000_000_000L,
                (1L << 31) * 1_000_000_000L,
                Long.MAX_VALUE,
                Long.MIN_VALUE
            })
    void aWholeNumberHasAllItsDigits(long number) {
        assertThat(JsonValue.of(number).line()).isEqualTo(Long.toString(number));
        assertThat(JsonValue.of(-number).line()).isEqualTo(Long.toString(-number));
    }

    @Test
    void eachLineIsMovedToTheFileWhenItEnds() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        JsonWriter json = JsonWriter.compact();

        json.beginObject().name("a").beginArray().endArray().name("b").value("→");
        json.endObject().endLine(out);
        json.beginArray().nullValue().value(true).endArray().endLine(out);

        assertThat(out.toString(StandardCharsets.UTF_8))
                .isEqualTo("{\"a\":[],\"b\":\"→\"}\n[null,true]\n");
    }
}
