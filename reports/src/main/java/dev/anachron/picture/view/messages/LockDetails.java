package dev.anachron.picture.view.messages;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Says on the lane of a lock service who has its lock, or how the lease ended. */
final class LockDetails {
    private final LaneDetails details;

    /** For each node that has given a lock, the last change of each of its locks. */
    private final Map<NodeId, Map<String, Noted>> lastChanges = new TreeMap<>();

    LockDetails(LaneDetails details) {
        this.details = details;
    }

    void take(Noted noted, Fact.Lease lease) {
        // A node that gave no lock notes the end of a session as the end of a lease, too.
        if (lease.change() != Fact.Lease.Change.GIVEN && !lastChanges.containsKey(noted.node())) {
            return;
        }
        Map<String, Noted> byLock = lastChanges.computeIfAbsent(noted.node(), _ -> new TreeMap<>());
        Noted before = byLock.put(lease.lock(), noted);
        String lockName = byLock.size() > 1 ? lease.lock() + ": " : "";
        details.put(
                noted.node(),
                noted.atNanos(),
                words(lease, noted.atNanos(), before).map(form -> lockName + form));
    }

    /** A lease that expires in favour of a waiting client shares the bar of the next lease. */
    private static Phrase words(Fact.Lease lease, long nanos, @Nullable Noted before) {
        NodeId who = lease.client();
        return switch (lease.change()) {
            case RELEASED -> Phrase.of("lock free", "free");
            case EXPIRED -> Phrase.of(who + "'s lease expired", "lease expired");
            case SESSION_ENDED -> Phrase.of(who + "'s session ended", "session ended");
            case GIVEN ->
                before != null
                                && before.atNanos() == nanos
                                && before.fact() instanceof Fact.Lease old
                                && old.change() == Fact.Lease.Change.EXPIRED
                        ? words(old, nanos, null).map(end -> end + ", " + who + " has it")
                        : Phrase.of(who + " has the lock", who + " has it");
        };
    }
}
