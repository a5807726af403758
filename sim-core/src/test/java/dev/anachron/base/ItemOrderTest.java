package dev.anachron.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

class ItemOrderTest {
    @Test
    void textsInASetAreOrderedAsTheyAreQuoted() {
        List<String> parts = List.of("", " ", "!", "\"", "\\", "\n", "\r", "\t", "A", "]", "n");
        List<Value> texts = parts.stream()
                .flatMap(one -> parts.stream().<Value>map(other -> new Value.Text(one + other)))
                .distinct()
                .toList();

        assertThat(Value.Items.of(texts).items())
                .isEqualTo(
                        texts.stream().sorted(Comparator.comparing(Value::text)).toList());
    }
}
