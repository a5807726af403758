package dev.anachron.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DigitsTest {
    @ParameterizedTest
    @CsvSource({
        "0.9998, 3, 0.9998",
        "0.0001, 3, 0.0001",
        "-0.0001, 3, -0.0001",
        "0.99996, 3, 0.99996",
        "0.12345, 3, 0.123",
        "2.5, 3, 2.5",
        "1999.9999, 3, 1999.9999",
        "7, 3, 7",
        "0, 3, 0",
        "0.00000000000001, 3, 0",
        "0.9999999999999999, 3, 1",
    })
    void nothingIsRoundedToAWholeNumberThatItIsNot(double number, int decimals, String text) {
        assertThat(Digits.text(number, decimals)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 999, -999, 1_000, -100_000, 1_234_567, Long.MIN_VALUE})
    void digitsAreGroupedAsByJava(long number) {
        assertThat(Digits.grouped(number)).isEqualTo(String.format(Locale.ROOT, "%,d", number));
    }

    @Test
    void aNumberIsToldFromWhatItIsComparedWith() {
        assertThat(Digits.textBeside(0.81972, 0.82, 3)).isEqualTo("0.8197");
        assertThat(Digits.textBeside(0.82, 0.82, 3)).isEqualTo("0.82");
        assertThat(Digits.textBeside(0.81972, 0.9, 3)).isEqualTo("0.82");
    }

    @ParameterizedTest
    @CsvSource({
        "99.96, 1, 99.96",
        "99.6, 0, 99.6",
        "0.04, 1, 0.04",
        "16.66667, 0, 17",
        "42.04, 1, 42",
        "100, 0, 100"
    })
    void aPercentageIsNotRoundedToAllOrNothing(double percent, int decimals, String text) {
        assertThat(Digits.percent(percent, decimals)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 2, 0",
        "1, 2, 1",
        "1.5, 2, 1.5",
        "1.005, 1, 1",
        "-0.001, 2, 0",
        "-2.25, 2, -2.25",
        "0.1, 6, 0.1",
        "123456.7, 0, 123457",
        "99.9, 6, 99.9",
        "0.05, 2, 0.05",
        "1e9, 3, 1000000000"
    })
    void aNumberIsRoundedAndLosesItsTrailingZeros(double value, int digits, String text) {
        assertThat(Digits.plain(value, digits)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"0.4224, 0.422", "4.254, 4.25", "42.53, 42.5", "425.3, 425", "-12.34, -12.3"})
    void aBriefNumberHasThreeDigits(double value, String text) {
        assertThat(Digits.brief(value)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"0.25, 1, 0.3", "2, 2, 2.00", "1234.5, 0, 1235"})
    void aFixedNumberKeepsItsTrailingZeros(double number, int decimals, String text) {
        assertThat(Digits.fixed(number, decimals)).isEqualTo(text);
    }
}
