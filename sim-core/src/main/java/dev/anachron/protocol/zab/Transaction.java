package dev.anachron.protocol.zab;

import dev.anachron.base.Command;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;

import org.jspecify.annotations.Nullable;

/**
 * One entry of a node's history: a client's command, with the serial number by which a retry is
 * recognised. It is also the disk record that says that this entry was appended.
 */
record Transaction(Zxid zxid, NodeId client, long serial, long attempt, Command command)
        implements ZabDurable {
    /** A forged copy with another command; null if there is nothing to forge. */
    @Nullable
    Transaction forged(RandomStream random) {
        Command other = command.forged(random);
        return other == null ? null : new Transaction(zxid, client, serial, attempt, other);
    }

    @Override
    public void describe(Description to) {
        to.value(zxid.toString()).operation(client, serial).value(command);
    }
}
