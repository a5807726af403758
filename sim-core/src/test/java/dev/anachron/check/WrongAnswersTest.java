package dev.anachron.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Value;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WrongAnswersTest {
    /** A single copy lacks what was taken out, so this item proves nothing. */
    @Test
    void aRemovedItemDoesNotMatter() {
        History history = HistoryText.parse("""
                c1 read cart → {7,8} [10,19]
                c2 remove cart=7 [20,29]
                c1 read cart → {9} [30,39]
                """);
        List<Operation> all = history.operations();
        List<Operation> reads = List.of(all.get(0), all.get(2));
        assertThat(item(reads, history)).isEqualTo(Value.of(8));
        assertThat(item(reads, new History(reads))).isEqualTo(Value.of(7));
    }

    private static @Nullable Value item(List<Operation> reads, History history) {
        return WrongAnswers.of(reads.get(1), reads, new Dossier(history, TraceText.parse("")))
                .item();
    }
}
