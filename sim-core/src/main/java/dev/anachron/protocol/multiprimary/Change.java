package dev.anachron.protocol.multiprimary;

import dev.anachron.base.Command;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import dev.anachron.base.crdt.Update;
import dev.anachron.spi.Durable;

import org.jspecify.annotations.Nullable;

/**
 * A client's change, as one primary executed it.
 *
 * @param version the time of the change by that primary's clock, and the primary
 * @param previous the primary's change before this one; other primaries take both in this order
 * @param client the client that asked for it
 * @param serial the client's count of operations
 * @param command the client's command
 * @param value the value of the object afterwards
 * @param answer the answer to the client
 * @param effect what every primary merges, with {@link Conflicts#MERGE}; otherwise null
 * @param whole whether its primary sends the value to replace others, not the command to be
 *     executed again
 */
record Change(
        Version version,
        Version previous,
        NodeId client,
        long serial,
        Command command,
        Value value,
        Value answer,
        @Nullable Effect effect,
        boolean whole)
        implements Durable {
    /**
     * What a change does to a replicated data type.
     *
     * @param after the changes that its primary knew, which every other primary needs before it
     */
    record Effect(Update update, VersionVector after) {}

    String key() {
        return command.key();
    }

    /** How many ids the change uses up, from its version on. */
    long ids() {
        return effect == null ? 1 : effect.update().ids();
    }

    boolean isOlderThan(Change other) {
        return version.compareTo(other.version) < 0;
    }

    @Override
    public void describe(Description to) {
        describeEffect(to.value(version).operation(client, serial));
    }

    /** The command and its outcome, which are also the label of a message. */
    void describeEffect(Description to) {
        to.value(command);
        if (!value.equals(answer)) {
            to.word("now").value(value);
        }
        if (effect != null) {
            to.value(effect.update());
        }
    }
}
