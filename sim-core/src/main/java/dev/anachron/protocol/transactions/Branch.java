package dev.anachron.protocol.transactions;

import dev.anachron.base.Action;
import dev.anachron.base.NodeId;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A transaction's state at one participant (a node that keeps some of its objects), until it ends:
 * its snapshot, reads and pending writes.
 */
final class Branch {
    /** In place of a snapshot that is not taken yet: no commit is later. */
    static final long NO_SNAPSHOT = Long.MAX_VALUE;

    final Id id;
    final TransactionKey ticket;
    final NodeId coordinator;
    long snapshot = NO_SNAPSHOT;
    /** The transaction's writes in order; they get their version numbers at the commit. */
    final List<Action> writes = new ArrayList<>();
    /** The values of its objects as the transaction itself sees them. */
    final Map<String, Value> values = new LinkedHashMap<>();

    final Footprint footprint = new Footprint();
    /** The number of the latest statement. */
    int step;
    /** The statement that the branch executes, or waits to execute. */
    @Nullable
    Statement statement;
    /** Whether the participant has voted for the commit, and so can no longer abort by itself. */
    boolean prepared;
    /**
     * Why the transaction's next statement or its commit will abort it; null if nothing is known
     * against it.
     */
    @Nullable
    Reason doomed;

    /**
     * Identifies a branch. After a branch was dropped, a late copy of its first statement can begin
     * a second one for the same transaction. The second has neither the locks nor the other
     * statements of the first.
     *
     * @param begunNanos by its participant's clock, which also runs across restarts
     * @param number counts the branches since the participant's start
     */
    record Id(long begunNanos, long number) {
        /** Of a branch that has voted before a restart. */
        static final Id RESTORED = new Id(0, 0);
    }

    /** The objects that a transaction has read and written, for conflict checks. */
    static final class Footprint {
        final SortedSet<String> read = new TreeSet<>();
        /** Key prefixes: the transaction has read all objects whose keys begin with one of them. */
        final SortedSet<String> conditions = new TreeSet<>();

        final SortedSet<String> written = new TreeSet<>();

        /**
         * Whether the transaction has read something that another one wrote, or looked where that
         * appeared.
         */
        boolean readWhatWrote(Footprint other) {
            return other.written.stream()
                    .anyMatch(key ->
                            read.contains(key) || conditions.stream().anyMatch(key::startsWith));
        }
    }

    Branch(Id id, TransactionKey ticket, NodeId coordinator) {
        this.id = id;
        this.ticket = ticket;
        this.coordinator = coordinator;
    }

    void write(Action.Kind kind, String key, Value argument, Value newValue) {
        writes.add(new Action(kind, key, argument, 0, ticket.text()));
        values.put(key, newValue);
        footprint.written.add(key);
    }

    /** How often the transaction has written an object. */
    long count(String key) {
        return writes.stream().filter(write -> write.key().equals(key)).count();
    }
}
