package dev.anachron.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CharactersTest {
    private static final String TEXT = "name: Grüße 👩\nlatency: 200µs\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileIsReadByItsByteOrderMark(String encoding) throws Exception {
        Charset charset = Charset.forName(encoding);
        assertThat(read(TEXT.getBytes(StandardCharsets.UTF_8))).isEqualTo(TEXT);
        assertThat(read(("\ufeff" + TEXT).getBytes(charset))).isEqualTo(TEXT);
        assertThat(read("".getBytes(charset))).isEmpty();
        assertThat(read("\ufeff".getBytes(charset))).isEmpty();
        assertThat(read("\ufeff7".getBytes(charset))).isEqualTo("7");
        assertThat(read("42".getBytes(StandardCharsets.UTF_8))).isEqualTo("42");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void everyLineEndsWithANewline(String end) throws Exception {
        byte[] saved = ("a" + end + end + "b" + end).getBytes(StandardCharsets.UTF_8);
        assertThat(read(saved)).isEqualTo("a\n\nb\n");
        Characters characters = new Characters(new ByteArrayInputStream(saved));
        assertThat(List.of(
                        characters.restOfLine(), characters.restOfLine(), characters.restOfLine()))
                .containsExactly("a", "", "b");
        assertThat(characters.line()).isEqualTo(4);
        assertThat(characters.column()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1252, Größe",
        "windows-1251, да",
        "GBK, 延迟",
        "UTF-16LE, 2ms",
        "UTF-16BE, 2ms",
        "UTF-16LE, Größe"
    })
    void anotherEncodingIsRefused(String encoding, String text) {
        assertRefused(text.getBytes(Charset.forName(encoding)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "C080",
                "61EDA080",
                "6161C3",
                "FFFE61003DD86100",
                "FFFE61003DD8",
                "FFFE610061",
                "610AFFFE6100"
            })
    void whatIsNoCharacterIsRefused(String bytes) {
        assertRefused(HexFormat.of().parseHex(bytes));
    }

    private static void assertRefused(byte[] saved) {
        assertThatThrownBy(() -> read(saved))
                .isInstanceOf(UnreadableFileException.class)
                .hasMessageEndingWith("; save the file as UTF-8");
    }

    @Test
    void aCharacterMayLieAcrossTheEndOfTheBuffer() throws Exception {
        String text = "x" + "ü👩".repeat(40_000);
        assertThat(read(text.getBytes(StandardCharsets.UTF_8))).isEqualTo(text);
        assertThat(read(text.getBytes(StandardCharsets.UTF_16))).isEqualTo(text);
    }

    private static String read(byte[] saved) throws IOException, UnreadableFileException {
        return SavedText.read("file", new ByteArrayInputStream(saved), "a text");
    }
}
