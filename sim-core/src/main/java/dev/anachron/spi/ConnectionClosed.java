package dev.anachron.spi;

import dev.anachron.base.Description;

/**
 * The sender's process has crashed, and its operating system closes its connections. The network
 * treats this like any message, and a machine without power sends none. It goes to nodes that
 * {@linkplain Node#watchesConnections ask for it}, and to clients that wait for a change which they
 * must not repeat. A node may also send it to such a client itself.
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
