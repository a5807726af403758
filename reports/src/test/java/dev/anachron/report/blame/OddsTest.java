package dev.anachron.report.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.report.blame.Odds.Point;
import dev.anachron.subject.Promise;
import dev.anachron.sweep.Share;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A step that is just large enough is one: among 50 futures that is 10, wherever they begin. */
class OddsTest {
    @ParameterizedTest
    @CsvSource({
        "34, 44, 50, true",
        "44, 34, 50, true",
        "34, 43, 50, false",
        "0, 10, 50, true",
        "0, 999, 10000, false",
        "0, 1000, 10000, true",
    })
    void aTurnIsAClearStep(long before, long after, long futures, boolean turn) {
        Odds odds = new Odds(
                Promise.LINEARIZABLE,
                List.of(
                        new Point(1, new Share(before, futures), List.of()),
                        new Point(2, new Share(after, futures), List.of())));
        assertThat(odds.turns()).hasSize(turn ? 1 : 0);
    }
}
