package dev.anachron.codec.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.Digits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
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
        assertThat(JsonValue.of("\ud83da").line()).isEqualTo("\"\\uD83Da\"");
        assertThat(JsonValue.of("\ude00a\ud83d").line()).isEqualTo("\"\\uDE00a\\uD83D\"");
    }

    /** Jackson writes a long text in pieces, which may end within a pair. */
    @ParameterizedTest
    @ValueSource(strings = {"", "a"})
    void aLongTextKeepsItsPairsOfSurrogates(String start) {
        String text = start + "\ud83d\ude00".repeat(20_000);
        String json = '"' + text + '"';
        assertThat(JsonValue.of(text).line()).isEqualTo(json);
        assertThat(JsonValue.raw(json).line()).isEqualTo(json);
    }

    @Test
    void nothingStandsBetweenLines() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Json.write(out, json -> {
            json.writeString("→").writeRaw('\n');
            json.writeNumber(Long.MIN_VALUE).writeRaw('\n');
        });
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("\"→\"\n-9223372036854775808\n");
    }

    @Test
    void aFullDiskStaysAnErrorOfTheFile() {
        IOException full = new IOException("no space left");
        OutputStream disk = new OutputStream() {
            @Override
            public void write(int any) throws IOException {
                throw full;
            }
        };
        assertThatThrownBy(() -> Json.write(disk, JsonValue.NULL::write)).isSameAs(full);
    }
}
