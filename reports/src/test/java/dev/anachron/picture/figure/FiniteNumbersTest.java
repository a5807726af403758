package dev.anachron.picture.figure;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class FiniteNumbersTest {
    @Test
    void picturesHoldOnlyFiniteNumbers() {
        assertThatThrownBy(() -> new Series.Vertex(0, Double.NaN))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Axis.Numbers("x", "", Scale.LOG, 0, 1))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Axis.Numbers("x", "", Scale.NINES, 0, 100))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Axis.Numbers("x", "", Scale.LINEAR, 1, 1))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
