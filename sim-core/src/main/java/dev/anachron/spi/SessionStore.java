package dev.anachron.spi;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.spi.internal.UndoLog;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state that a log of commands leads to: a {@link Store}, and each client's last command with
 * its result, so that a retry takes effect only once.
 */
public final class SessionStore implements Described {
    private final Store store = new Store();
    private final Map<NodeId, Session> sessions = new LinkedHashMap<>();
    private final transient boolean deduplicates;
    private Version applied = Version.NONE;

    /** A store that recognises retries. */
    public SessionStore() {
        this(true);
    }

    /** Without {@code deduplicates}, the store executes a retry again. */
    public SessionStore(boolean deduplicates) {
        this.deduplicates = deduplicates;
    }

    /** The last command of a client and its result. */
    public record Session(long serial, Value value, Version version) {}

    /** The last entry applied. */
    public Version applied() {
        return undo().visibleUpTo(applied);
    }

    public UndoLog<Store.Cell> undo() {
        return store.undo();
    }

    public Store.Cell read(String key) {
        return store.read(key);
    }

    /** Answers a read of a ZooKeeper node (znode). */
    public Store.Cell look(ZnodeRequest asked) {
        return store.look(asked);
    }

    /** The last change of a node, or of the names below it. */
    public Version changed(String path, boolean children) {
        return store.changed(path, children);
    }

    /** The tree of a coordination service. */
    public Znodes znodes() {
        return store.znodes();
    }

    /** Null before a client's first command. */
    public @Nullable Session session(NodeId client) {
        return sessions.get(client);
    }

    /** Applies an entry without a command. */
    public void skip(Version entry) {
        applied = entry;
    }

    /** Returns whether the command changed anything. */
    public boolean apply(Version entry, NodeId client, long serial, Command command) {
        applied = entry;
        Session before = sessions.get(client);
        if (deduplicates && before != null && serial <= before.serial()) {
            return false;
        }
        Store.Executed executed = store.apply(command, entry);
        Version version = executed.cell().version();
        sessions.put(client, new Session(serial, executed.value(), version));
        return version.equals(entry);
    }

    @Override
    public void describe(Description to) {
        to.value(store);
        sessions.forEach(
                (client, session) -> to.operation(client, session.serial()).value(session.value()));
    }
}
