package dev.anachron.histories;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.histories.edn.EdnReader;
import dev.anachron.histories.event.Findings;
import dev.anachron.histories.format.JsonHistory;
import dev.anachron.histories.format.PlumeHistory;
import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The input has no end, so only a limit can stop a reader. */
@Tag("long")
class LimitsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        edn   | {:value -  | 7 | this number has more than 1,000 characters
        edn   | {:value 7  | 7 | this number has more than 1,000 characters
        edn   | {:value "  | a | this text has more than 10,000,000 characters
        edn   | {:value :  | a | this text has more than 10,000,000 characters
        edn   | {:value [  | [ | more than 100 values within each other
        plume | w(         | 7 | expected a number of up to 18 digits
        lines | {"client": | 7 | this line has more than 50,000,000 characters
        """)
    void theWorkOnOneValueIsBounded(String reader, String beginning, char repeated, String message)
            throws Exception {
        Characters in = new Characters(endless(beginning, repeated));
        assertThatThrownBy(() -> {
                    switch (reader) {
                        case "edn" -> new EdnReader(in, false).next();
                        case "plume" -> new PlumeHistory(in).read();
                        default ->
                            JsonHistory.of(ObjectType.AUTO).read(in, new Findings("history"));
                    }
                })
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining(message);
    }

    private static InputStream endless(String beginning, char repeated) {
        byte[] first = beginning.getBytes(StandardCharsets.UTF_8);
        return new InputStream() {
            private int at;

            @Override
            public int read() {
                return at < first.length ? first[at++] : repeated;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) {
                for (int i = 0; i < length; i++) {
                    buffer[offset + i] = (byte) read();
                }
                return length;
            }
        };
    }
}
