package dev.anachron.protocol.primarybackup;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Version;

import org.jspecify.annotations.Nullable;

/**
 * One entry of the log that a primary sends to its backups.
 *
 * @param version the entry's position, from 1, and the epoch in which a primary created it
 * @param author the primary that created it
 */
record Entry(Version version, Incarnation author, Content content) implements PrimaryBackupDurable {
    /** The content of an entry. */
    sealed interface Content extends Described {}

    /**
     * A client's command, with the serial number by which a retry is recognised.
     *
     * @param madeNanos when it was made, by the wall clock
     */
    record Change(NodeId client, long serial, Command command, long madeNanos) implements Content {
        @Override
        public void describe(Description to) {
            to.operation(client, serial).value(command);
        }
    }

    /**
     * A new primary's first entry, with which a new timeline begins (PostgreSQL's end-of-recovery
     * record). The entries before it count as acknowledged as soon as this one does, and not
     * earlier.
     */
    record EpochBegins() implements Content {
        @Override
        public void describe(Description to) {
            to.word("epoch-begins");
        }
    }

    /** The command that a message's label shows for this entry; null if the entry has none. */
    @Nullable
    Described telling() {
        return content instanceof Change change ? change.command() : null;
    }

    long position() {
        return version.position();
    }

    /** A forged copy with another command; null if the entry has no command. */
    @Nullable
    Entry forged(RandomStream random) {
        if (content instanceof Change honest) {
            Command other = honest.command().forged(random);
            if (other != null) {
                return new Entry(
                        version,
                        author,
                        new Change(honest.client(), honest.serial(), other, honest.madeNanos()));
            }
        }
        return null;
    }

    @Override
    public void describe(Description to) {
        to.value(version).value(content);
    }
}
