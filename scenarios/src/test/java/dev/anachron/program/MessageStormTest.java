package dev.anachron.program;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class MessageStormTest {
    private static void send(int requests, int messagesForEach, long nanosApart) {
        MessageStorm storm = new MessageStorm();
        long nowNanos = 0;
        for (int request = 0; request < requests; request++) {
            storm.requested();
            for (int i = 0; i < messagesForEach; i++) {
                nowNanos += nanosApart;
                storm.sent("gossip", nowNanos, 25);
            }
        }
    }

    @Test
    void messagesThatCauseEachOtherAreAStorm() {
        assertThatThrownBy(() -> send(1, 60_000, 1_000))
                .hasMessageContainingAll("a storm of messages", "mostly 'gossip', for 1 request;");
    }

    @Test
    void floodingAllLinksForEachRequestIsNone() {
        assertThatCode(() -> send(200, 2 * 25 * 24, 1_000)).doesNotThrowAnyException();
    }
}
