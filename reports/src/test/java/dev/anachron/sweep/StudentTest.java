package dev.anachron.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StudentTest {
    /** NIST/SEMATECH e-Handbook of Statistical Methods, 1.3.6.7.2. */
    @ParameterizedTest
    @CsvSource({
        "1, 12.706",
        "2, 4.303",
        "3, 3.182",
        "4, 2.776",
        "9, 2.262",
        "30, 2.042",
        "100, 1.984"
    })
    void quantilesAreThoseOfTheTables(int degrees, double quantile) {
        assertThat(Student.quantile(degrees)).isCloseTo(quantile, within(0.0005));
    }
}
