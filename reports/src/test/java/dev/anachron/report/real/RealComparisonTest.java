package dev.anachron.report.real;

import static dev.anachron.check.Verdict.Status.INVALID;
import static dev.anachron.check.Verdict.Status.UNKNOWN;
import static dev.anachron.check.Verdict.Status.VALID;
import static dev.anachron.subject.Promise.LINEARIZABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.report.real.RealComparison.Measurement;
import dev.anachron.report.real.RealComparison.Promise;
import dev.anachron.report.real.RealComparison.Range;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RealComparisonTest {
    @ParameterizedTest
    @CsvSource({
        "150,      90 100 110,     false",
        "151,      90 100 110,     true",
        "66,       90 100 110,     true",
        "400,      90 100 500,     false",
        "1 99 900, 90 100 110,     false",
        "0,        0 0,            false",
        "1,        0 0,            true",
        "Infinity, 90 100 110,     true",
        "100,      Infinity,       true",
        "Infinity, 90 99 Infinity, false"
    })
    void aRealMedianAgreesWithinTheFactorOrTheRange(
            String real, String simulated, boolean disagrees) {
        assertThat(new Measurement(Quantity.FAILOVER, range(real), range(simulated)).disagrees())
                .isEqualTo(disagrees);
    }

    private static Range range(String values) {
        return new Range(Stream.of(values.split(" ")).map(Double::valueOf).toList());
    }

    @Test
    void aVerdictDisagreesIfNoSeedGetsIt() {
        assertThat(new Promise(LINEARIZABLE, List.of(VALID, INVALID), List.of(VALID)).disagrees())
                .isTrue();
        assertThat(new Promise(LINEARIZABLE, List.of(VALID), List.of(INVALID, VALID)).disagrees())
                .isFalse();
        assertThat(new Promise(LINEARIZABLE, List.of(UNKNOWN), List.of(VALID)).isDecided())
                .isFalse();
    }
}
