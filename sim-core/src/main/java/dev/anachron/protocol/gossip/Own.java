package dev.anachron.protocol.gossip;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.crdt.Update;
import dev.anachron.spi.Durable;

/**
 * The disk record of a change that a client made at this replica.
 *
 * @param version the time of the change, and the replica's number
 * @param answer the answer to the client, for repeated requests
 */
record Own(Version version, NodeId client, long serial, Update update, Value answer)
        implements Durable {
    @Override
    public void describe(Description to) {
        to.value(version).operation(client, serial).value(update);
    }
}
