package dev.anachron.spi;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.RandomStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message from one node or client to another. The messages of a protocol are records of one
 * sealed interface. Each describes itself once, its type first:
 * {@code RequestVote term=3 last=7@2}. Transcripts, trace and hash all use this description.
 */
public interface Message extends Described {
    /** The name by which rules and reports know this kind, for example {@code RequestVote}. */
    default String type() {
        return getClass().getSimpleName();
    }

    /**
     * Whether a node handles this message even while it waits for its disk, as a thread of its own
     * would. The handler may save nothing, and must say nothing that relies on the write that is
     * under way.
     */
    default boolean isUrgent() {
        return false;
    }

    /**
     * The sessions of clients that the sender reports to be alive, such as {@code c1/2}. For the
     * receiver this counts as a sign of life of each.
     */
    default List<String> liveSessions() {
        return List.of();
    }

    /**
     * This message with a plausible lie in it, for faults that corrupt messages past every
     * checksum. Null if there is nothing to lie about; such a message is lost instead.
     */
    default @Nullable Message forged(RandomStream random) {
        return null;
    }

    /** Whether this reply counts towards a quorum even if its sender kept other data. */
    default boolean isAcknowledgement() {
        return false;
    }

    /**
     * A word that pictures show beside the type, such as the {@code yes} of a vote; empty for none.
     */
    default String gist() {
        return "";
    }

    /**
     * Writes the label of this message's arrow in diagrams, such as {@code Put x=3}. A diagram may
     * shorten commands and values, but no words before them, and reads a list as log entries. By
     * default the label is the type and {@link #gist}, or else the description.
     */
    default void label(Description to) {}
}
