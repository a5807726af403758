package dev.anachron.client;

import dev.anachron.base.Description;
import dev.anachron.spi.Message;

/**
 * The answer of a machine whose process has crashed: TCP's reset for a closed port (RFC 9293,
 * section 3.5.2).
 */
public record ConnectionRefused(long serial, long attempt) implements Message {
    @Override
    public void describe(Description to) {
        to.word("ConnectionRefused");
    }
}
