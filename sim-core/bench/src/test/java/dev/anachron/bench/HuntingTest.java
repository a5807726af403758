package dev.anachron.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HuntingTest {

    @Test
    void everyRowIsAScenario() throws Exception {
        for (Mistake row : Mistake.all()) {
            assertThat(row.scenario().content(1).setup()).as(row.name()).isNotNull();
        }
    }
}
