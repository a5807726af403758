package dev.anachron.check.lock;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Lease.Change;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The holders of each lock over true time, as the lock service recorded them. */
public final class Holds {
    /** One client's hold on a lock. */
    public static final class Hold {
        private final Noted given;
        private final Fact.Lease lease;
        private @Nullable Noted ended;
        private @Nullable Hold next;

        private Hold(Noted given, Fact.Lease lease) {
            this.given = given;
            this.lease = lease;
        }

        public NodeId client() {
            return lease.client();
        }

        public String lock() {
            return lease.lock();
        }

        public long token() {
            return lease.token();
        }

        /** The fact with which the hold began. */
        public Noted given() {
            return given;
        }

        /** The fact with which the hold ended; null while it has not. */
        public @Nullable Noted ended() {
            return ended;
        }

        /** Whether the hold's lease expired. Otherwise it was given back or has not ended. */
        public boolean expired() {
            return endedBy(Change.EXPIRED);
        }

        /** Whether the hold ended in this way. */
        boolean endedBy(Change change) {
            return ended != null
                    && ended.fact() instanceof Fact.Lease lost
                    && lost.change() == change;
        }

        /** The next client's hold on this lock; null if there is none yet. */
        public @Nullable Hold successor() {
            Hold later = next;
            while (later != null && later.client().equals(client())) {
                later = later.next;
            }
            return later;
        }
    }

    private final SortedMap<Long, Hold> byToken = new TreeMap<>();
    /** The tokens of holds that ended before their clients knew of them. */
    private final SortedSet<Long> endedEarly = new TreeSet<>();

    private final SortedMap<String, Hold> newest = new TreeMap<>();

    /** Adds a fact about a lease. Returns the hold that began with it; null if none did. */
    public @Nullable Hold take(Noted noted) {
        if (!(noted.fact() instanceof Fact.Lease lease)) {
            return null;
        }
        if (endedEarly.contains(lease.token())) {
            return null;
        }
        if (lease.change() == Change.GIVEN) {
            Hold hold = new Hold(noted, lease);
            byToken.put(lease.token(), hold);
            Hold before = newest.put(lease.lock(), hold);
            if (before != null) {
                before.next = hold;
            }
            return hold;
        }
        Hold hold = byToken.get(lease.token());
        if (hold == null) {
            endedEarly.add(lease.token());
        } else if (hold.ended == null) { // a server that starts again executes its log again
            hold.ended = noted;
        }
        return null;
    }

    /** The hold with the token of a write; null if there is none. */
    public @Nullable Hold of(Command.Write write) {
        return byToken.get(write.token());
    }

    /** Whether another client has the lock. */
    boolean heldByAnother(String lock, NodeId client) {
        Hold last = newest.get(lock);
        return last != null && last.ended == null && !last.client().equals(client);
    }

    /** The latest hold on a lock, even if it has ended; null if there was none. */
    @Nullable
    Hold newest(String lock) {
        return newest.get(lock);
    }

    boolean isEmpty() {
        return byToken.isEmpty();
    }
}
