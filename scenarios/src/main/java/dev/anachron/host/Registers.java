package dev.anachron.host;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.SessionStore;
import dev.anachron.spi.Store;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The state machine for a library's log: the objects that clients read and write. A request that a
 * client repeats takes effect once. It notes what the library applies, so that checkers see a
 * skipped, repeated or wrong entry.
 */
public final class Registers {
    private final NodeId node;
    private final Outbox out;
    private final LogWatcher log;
    private SessionStore store = new SessionStore();
    private @Nullable Applied latest;
    private boolean copiesChanges = true;

    /** A client's change, as the content of an entry. */
    public record Change(NodeId client, long serial, Command command) implements Described {
        public static Change of(Request request) {
            return new Change(request.client(), request.serial(), request.command());
        }

        @Override
        public void describe(Description to) {
            to.operation(client, serial).value(command);
        }
    }

    /** The changes so far, latest first. Snapshots share them, so taking one copies nothing. */
    private static final class Applied {
        final Version entry;
        final Change change;
        final @Nullable Applied earlier;

        Applied(Version entry, Change change, @Nullable Applied earlier) {
            this.entry = entry;
            this.change = change;
            this.earlier = earlier;
        }
    }

    private record Snapshot(Version last, @Nullable Applied latest) implements Described {
        @Override
        public void describe(Description to) {
            to.word("state").put("up-to", last);
        }
    }

    /**
     * An operation that was applied without being in the log. The node is included so that applied
     * entries differ even if all nodes make the same mistake.
     */
    private record NotInLog(Described operation, NodeId node) implements Described {
        @Override
        public void describe(Description to) {
            to.value(operation).value("(not this entry in the log of " + node + ")");
        }
    }

    Registers(NodeId node, Outbox out, LogWatcher log) {
        this.node = node;
        this.out = out;
        this.log = log;
    }

    /**
     * From now on, a change takes effect only through {@link #apply}. Call it before the library
     * starts; otherwise changes are copied from the log, which hides the library's mistakes in
     * applying them.
     */
    public void requireEachChange() {
        copiesChanges = false;
    }

    /** Executes exactly what the library has handed to its state machine, even at a wrong index. */
    public void apply(long index, Described operation) {
        requireEachChange();
        applyUpTo(index - 1);
        LogWatcher.Entry entry = log.find(index);
        Version version =
                entry == null ? new Version(store.applied().epoch(), index) : entry.version();
        boolean logged = entry != null && entry.content().equals(operation);
        applyAndNote(version, operation, logged ? operation : new NotInLog(operation, node));
    }

    /** Like {@link #apply} at the index of the next change, for a library that names no index. */
    public void applyNext(Described change) {
        apply(log.nextChangeAfter(store.applied().position()), change);
    }

    /**
     * Applies the entries up to this one that the library does not show to its state machine, such
     * as new members. After {@link #requireEachChange} it stops at a client's change.
     */
    public void applyUpTo(long index) {
        log.observe();
        while (store.applied().position() < index) {
            LogWatcher.Entry entry = log.entry(store.applied().position() + 1);
            if (entry.content() instanceof Change && !copiesChanges) {
                return;
            }
            applyAndNote(entry.version(), entry.content(), entry.content());
        }
    }

    private void applyAndNote(Version entry, Described operation, Described noted) {
        if (operation instanceof Change change) {
            latest = new Applied(entry, change, latest);
            out.note(new Fact.Apply(entry, noted, change.command(), execute(latest)));
        } else {
            store.skip(entry);
            out.note(new Fact.Apply(entry, noted, null, false));
        }
    }

    void catchUp() {
        applyUpTo(log.lastApplied());
    }

    private boolean execute(Applied entry) {
        return store.apply(
                entry.entry, entry.change.client(), entry.change.serial(), entry.change.command());
    }

    /**
     * The answer from the present state; null for a change that is not the client's latest applied
     * one.
     */
    public Response.@Nullable Done answer(Request request) {
        if (request.command().readsOnly()) {
            Store.Cell cell = store.read(request.command().key());
            return request.done(cell.value(), cell.version(), store.applied());
        }
        SessionStore.Session session = store.session(request.client());
        return session == null || session.serial() != request.serial()
                ? null
                : request.done(session.value(), session.version(), store.applied());
    }

    /** The immutable state after this entry, for {@link #install} on any node. */
    public Object snapshot(long index) {
        applyUpTo(index);
        out.note(new Fact.Snapshot(store.applied(), false));
        return new Snapshot(store.applied(), latest);
    }

    /** Replaces the state by a result of {@link #snapshot}. */
    public void install(Object snapshot) {
        Snapshot taken = (Snapshot) snapshot;
        Deque<Applied> changes = new ArrayDeque<>();
        for (Applied entry = taken.latest(); entry != null; entry = entry.earlier) {
            changes.push(entry);
        }
        store = new SessionStore();
        changes.forEach(this::execute);
        store.skip(taken.last());
        latest = taken.latest();
        out.note(new Fact.Snapshot(taken.last(), true));
    }
}
