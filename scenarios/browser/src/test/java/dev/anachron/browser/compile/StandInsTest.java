package dev.anachron.browser.compile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class StandInsTest {
    @Test
    void theDecimalLogarithmHasTheBitsOfStrictMath() {
        DoubleStream edges = DoubleStream.of(0, 0.001, 0.5, 1, 1000, Double.MIN_VALUE, Double.POSITIVE_INFINITY);
        DoubleStream any = new Random(1).longs(10_000).mapToDouble(Double::longBitsToDouble);
        assertThat(DoubleStream.concat(edges, any))
                .allMatch(x -> Double.compare(StandIns.log10(x), StrictMath.log10(x)) == 0);
    }
}
