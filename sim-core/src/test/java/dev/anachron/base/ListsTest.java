package dev.anachron.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

class ListsTest {
    private static final List<String> WORDS = List.of("raft", "zab", "pbft", "paxos");

    @Test
    void followsTheOrderOfTheCollection() {
        assertThat(Lists.filter(WORDS, word -> word.endsWith("ft")))
                .containsExactly("raft", "pbft");
        assertThat(Lists.first(WORDS, word -> word.endsWith("ft"))).contains("raft");
        assertThat(Lists.last(WORDS, word -> word.endsWith("ft"))).contains("pbft");
        assertThat(Lists.concat(List.of(2, 1), List.of(0))).containsExactly(2, 1, 0);
        assertThat(Lists.join("+", WORDS, word -> word.substring(0, 1))).isEqualTo("r+z+p+p");
    }

    @Test
    void keepsTheOrderOfTies() {
        assertThat(Lists.sorted(WORDS, Comparator.comparingInt(String::length)))
                .containsExactly("zab", "raft", "pbft", "paxos");
    }

    @Test
    void findsExtremesOnlyIfThereAreItems() {
        assertThat(Lists.min(WORDS, String::length)).hasValue(3);
        assertThat(Lists.max(WORDS, String::length)).hasValue(5);
        assertThat(Lists.max(List.<String>of(), String::length)).isEmpty();
    }
}
