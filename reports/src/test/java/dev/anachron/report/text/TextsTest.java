package dev.anachron.report.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextsTest {
    @ParameterizedTest
    @CsvSource({"1,100 %", "0.99999,> 99.9 %", "0.934,93.4 %", "0,0.0 %"})
    void onlyAWholeIsAHundredPercent(double share, String text) {
        assertThat(Texts.percent(share, "> ", "< ")).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"No. (Say why.),No. (Say why.)", "a read (G1a),a read (G1a).", "'',''"})
    void aSentenceGetsOnlyOneFullStop(String text, String closed) {
        assertThat(Texts.closed(text)).isEqualTo(closed);
    }

    @Test
    void whatCannotBeMeasuredIsADash() {
        assertThat(Texts.number(Double.NaN)).isEqualTo("–");
        assertThat(Texts.percent(Double.NaN, "> ", "< ")).isEqualTo("–");
        assertThat(Texts.quantity(Double.NaN, "ms")).isEqualTo("–");
    }

    /** A text is never cut within a sentence, and a heading is not all of it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Two liars. Three would be too many. The others agree. | Two liars. Three would be too many.
            Each client keeps its node. Reads are old.            | Each client keeps its node.
            The storage refuses a write whose token is older.     | The storage refuses a write whose token is older.
            no full stop at all                                   | no full stop at all
            """)
    void aTextOpensWithWholeSentences(String text, String opening) {
        assertThat(Texts.opening(text, 36)).isEqualTo(opening);
    }

    @Test
    void effectsReadAsWords() {
        assertThat(Texts.words("messagesDropped")).isEqualTo("messages dropped");
    }
}
