package dev.anachron.spi;

import dev.anachron.base.Description;

/**
 * The sender's process has crashed, and its operating system closes its connections. The network treats this like any
 * message, and a machine without power sends none. Only nodes that {@linkplain Node#watchesConnections ask for it} get it.
 *
 * <p>A shorter timeout after a crash would be wrong behind a partition. Nodes ask only if a
 * profile or setting says so.
 */
public record ConnectionClosed() implements Message {
    @Override
    public void describe(Description to) {
        to.word("ConnectionClosed");
    }
}
