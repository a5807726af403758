package dev.anachron.spi;

import dev.anachron.base.Description;

/**
 * The sender's process has crashed, and its operating system closes its connections. The network treats this like any
 * message, and a machine without power sends none. Only nodes that {@linkplain Node#watchesConnections ask for it} get it.
 */
public record ConnectionClosed() implements Message {
    @Override
    public void describe(Description to) {
        to.word("ConnectionClosed");
    }
}
