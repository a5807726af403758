package dev.anachron.protocol.primarybackup;

import dev.anachron.base.RandomStream;
import dev.anachron.base.Version;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Request;
import dev.anachron.spi.SessionStore;
import dev.anachron.spi.Store;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Makes some weak reads return an old value, for the setting {@code lagging-reads}. A node may
 * stand for several copies, of which a change needs only a majority (Azure Cosmos DB, "Consistency
 * levels": three of a region's four replicas). This class is the copy that was not waited for: it
 * gets each change only after {@code lagging-by}.
 */
final class LaggingCopy {
    /** An object in a copy that has applied the log up to an entry. */
    record State(Store.Cell cell, Version applied) {}

    /** A change of an object that this copy lacks, with the state before it. */
    private record Lacking(long sinceNanos, String key, State before) {}

    private final NodeContext context;
    private final Rules rules;
    private final Deque<Lacking> lacking = new ArrayDeque<>();

    /** Created at the first draw, since every random stream changes the hash of a run. */
    private @Nullable RandomStream draws;

    LaggingCopy(NodeContext context, Rules rules) {
        this.context = context;
        this.rules = rules;
    }

    /**
     * Remembers an object's state just before the node applies this entry, so that a read can still
     * get the old value.
     */
    void fallBehind(Entry entry, SessionStore state) {
        if (rules.laggingReads() > 0 && entry.content() instanceof Entry.Change change) {
            forgetArrived();
            String key = change.command().key();
            State before = new State(state.read(key), state.applied());
            lacking.add(new Lacking(context.clock().nowNanos(), key, before));
        }
    }

    void catchUp() {
        lacking.clear();
    }

    private void forgetArrived() {
        while (!lacking.isEmpty()
                && context.clock().nowNanos() - lacking.element().sinceNanos()
                        >= rules.laggingNanos()) {
            lacking.remove();
        }
    }

    /**
     * Decides at random whether a read asks this copy, and returns the object's old state if so.
     * Null if the node's current state answers: also if this copy has all changes of the object, or
     * the session has seen more than this copy.
     */
    @Nullable
    State draw(Request read, SessionStore state) {
        forgetArrived();
        for (Lacking change : lacking) {
            if (change.key().equals(read.command().key())) {
                Version applied = lacking.element().before().applied();
                // During a flush, the node itself shows an earlier state.
                boolean behind =
                        change.before().applied().position() < state.applied().position();
                return behind && read.atLeast().position() <= applied.position() && isAsked()
                        ? new State(change.before().cell(), applied)
                        : null;
            }
        }
        return null;
    }

    private boolean isAsked() {
        if (draws == null) {
            draws = context.random().child("lagging-copy");
        }
        return draws.chance(rules.laggingReads());
    }
}
