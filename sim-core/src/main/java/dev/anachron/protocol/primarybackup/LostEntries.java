package dev.anachron.protocol.primarybackup;

import dev.anachron.base.Version;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Acknowledge;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Replicate;

import org.jspecify.annotations.Nullable;

/** Recognises that a primary has restarted without entries that it had already sent. */
final class LostEntries {
    private LostEntries() {}

    /**
     * Whether a backup's log has entries that the sender had before a restart, and has no longer.
     */
    static boolean areIn(Log log, Replicate message) {
        Incarnation last = lastAuthor(log, message);
        return last != null
                && last.precedes(message.sender())
                && (message.lastPosition() < log.lastPosition() || contradicts(log, message));
    }

    /** Whether a late message has lost entries whose replacements are already in a backup's log. */
    static boolean areResentBy(Replicate message, Log log) {
        Incarnation last = lastAuthor(log, message);
        return last != null && message.sender().precedes(last) && contradicts(log, message);
    }

    /**
     * Whether a late answer is about lost entries, and not about those that now have their
     * positions.
     */
    static boolean areAcknowledgedBy(Acknowledge message, Primary primary, Log log) {
        if (message.sentNanos() >= primary.incarnation.sinceNanos()) {
            return false;
        }
        Incarnation asker = new Incarnation(primary.incarnation.node(), message.sentNanos());
        Incarnation author = log.authorAt(message.upTo());
        return author == null ? message.upTo() > 0 : asker.precedes(author);
    }

    /** Null if the log ends in another epoch, whose entries a failover may replace. */
    private static @Nullable Incarnation lastAuthor(Log log, Replicate message) {
        return log.last().epoch() == message.epoch() ? log.authorAt(log.lastPosition()) : null;
    }

    private static boolean contradicts(Log log, Replicate message) {
        return hasOtherEntryAt(log, message.previous(), message.previousAuthor())
                || message.entries().stream()
                        .anyMatch(entry -> hasOtherEntryAt(log, entry.version(), entry.author()));
    }

    private static boolean hasOtherEntryAt(Log log, Version entry, @Nullable Incarnation author) {
        return entry.position() <= log.lastPosition() && !log.has(entry, author);
    }
}
