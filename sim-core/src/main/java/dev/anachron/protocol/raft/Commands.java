package dev.anachron.protocol.raft;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.protocol.raft.LogEntry.ClientCommand;
import dev.anachron.protocol.raft.RaftTimer.TimeIsPast;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Store;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Appends the commands of clients to the log, executes them once they are committed, and answers
 * the clients. A retry gets the stored result (Raft paper, section 8).
 */
final class Commands {
    private final Server server;
    /** Commands that this server took as leader and has not executed, with {@code commit-wait}. */
    private final Deque<Stamped> stamped = new ArrayDeque<>();

    /** An entry and the latest time at which it can have been created. */
    private record Stamped(Version entry, long latestNanos) {}

    /**
     * By client: the latest write that this server has proposed to the leader and not executed yet.
     */
    private final Map<NodeId, Request> proposed = new TreeMap<>();

    Commands(Server server) {
        this.server = server;
    }

    /**
     * Section 8: a command that was executed before is answered with the stored result; a new one
     * becomes an entry. Returns whether an entry was appended, which then has to be replicated.
     */
    boolean onCommand(Leader leader, Request request, Outbox out) {
        if (isExecuted(request, out)) {
            return false;
        }
        if (request.level().equals(ConsistencyLevel.EVENTUAL)
                && (server.settings.executeAtOnce()
                        || request.command() instanceof Command.Write)) {
            return onEventualChange(leader, request, out);
        }
        boolean underWay = leader.isUnderWay(request);
        if (underWay && server.recognisesRetries()) {
            return false;
        }
        append(request, out);
        if (!underWay) { // otherwise the first entry answers the client
            leader.awaits(server.log.lastIndex(), request);
        }
        return true;
    }

    /**
     * Whether the server recognises the command as executed; its client is told if it still waits.
     */
    boolean isExecuted(Request request, Outbox out) {
        return server.recognisesRetries() && wasExecuted(request, out);
    }

    /**
     * Like {@link #isExecuted}, but also if retries are not recognised: for a command that this
     * server has forwarded.
     */
    boolean wasExecuted(Request request, Outbox out) {
        Replica.Session session = server.replica.session(request.client());
        if (session == null || request.serial() > session.serial()) {
            return false;
        }
        if (request.serial() == session.serial()) {
            answer(request, session, out);
        }
        return true;
    }

    /** A leaseholder or follower answers a write that it has proposed to the leader. */
    void answerWhenExecuted(Request request) {
        proposed.put(request.client(), request);
    }

    private void append(Request request, Outbox out) {
        server.append(
                new ClientCommand(request.client(), request.serial(), request.command()), out);
        if (server.settings.commitWait()) {
            Version entry = server.log.last();
            stamped.removeIf(
                    old -> !old.entry().precedes(entry)); // such an entry is in no log any more
            stamped.add(new Stamped(entry, server.context.clock().interval().latestNanos()));
        }
    }

    /**
     * A change that is acknowledged as soon as it is in the leader's own log. The next leader may
     * remove it. Only a plain write has a result before it is executed.
     */
    private boolean onEventualChange(Leader leader, Request request, Outbox out) {
        Version known = server.recognisesRetries() ? unexecuted(request) : null;
        if (known == null) {
            append(request, out);
        }
        Version entry = known == null ? server.log.last() : known;
        if (server.settings.readUncommitted()) {
            leader.acknowledgedIndex = Math.max(leader.acknowledgedIndex, entry.position());
        }
        if (request.command() instanceof Command.Write write) {
            out.reply(request, request.done(write.value(), entry, server.replica.applied()));
        } else {
            Replica.Session session = server.uncommitted.all(server).session(request.client());
            if (session != null && session.serial() == request.serial()) {
                answer(request, session, out);
            }
        }
        return known == null;
    }

    /** The entry of a retried request, or null if it is not in the log. */
    private @Nullable Version unexecuted(Request request) {
        for (long i = server.log.lastIndex(); i > server.replica.applied().position(); i--) {
            LogEntry entry = server.log.get(i);
            if (entry.content() instanceof ClientCommand command
                    && command.client().equals(request.client())
                    && command.serial() == request.serial()) {
                return entry.version();
            }
        }
        return null;
    }

    private void answer(Request request, Replica.Session session, Outbox out) {
        if (server.isForwarded(request) && server.followerAnswers(request)) {
            return;
        }
        out.reply(
                request,
                request.done(session.value(), session.version(), server.replica.applied()));
    }

    /** Executes the committed entries in order: Figure 2, first rule for all servers. */
    void applyCommitted(Outbox out) {
        if (server.isWitness(server.self())) {
            return;
        }
        // A correct log has all committed entries. After some bug switches it may be shorter.
        long last = Math.min(server.commitIndex(), server.log.lastIndex());
        Replica replica = server.replica;
        while (replica.applied().position() < last) {
            LogEntry next = server.log.get(replica.applied().position() + 1);
            long aheadNanos = server.settings.commitWait() ? aheadNanos(next.version()) : 0;
            if (aheadNanos > 0) {
                server.reasons.waitsForTime(next, out);
                out.setTimer(TimeIsPast.ONLY, aheadNanos);
                return;
            }
            apply(next, out);
        }
    }

    /** The time until the entry's timestamp is certainly past; 0 for entries of other leaders. */
    private long aheadNanos(Version entry) {
        while (!stamped.isEmpty() && stamped.element().entry().precedes(entry)) {
            stamped.remove();
        }
        return stamped.isEmpty() || !stamped.element().entry().equals(entry)
                ? 0
                : stamped.element().latestNanos()
                        - server.context.clock().interval().earliestNanos()
                        + 1;
    }

    private void apply(LogEntry entry, Outbox out) {
        if (!(entry.content() instanceof ClientCommand content)) {
            server.replica.skip(entry);
            out.note(new Fact.Apply(entry.version(), entry.content(), null, false));
            return;
        }
        Command command = content.command();
        Replica.Applied applied = execute(entry, content);
        out.note(new Fact.Apply(entry.version(), content, command, applied.effective()));
        Request request = server.role() instanceof Leader leader
                ? leader.takeWaiting(content.client(), entry.index())
                : null;
        if (request == null) {
            request = takeProposed(content); // the server may have been elected since
        }
        if (request != null && applied.session().serial() == request.serial()) {
            answer(request, applied.session(), out);
        }
    }

    private @Nullable Request takeProposed(ClientCommand content) {
        Request request = proposed.get(content.client());
        return request != null && request.serial() == content.serial()
                ? proposed.remove(content.client())
                : null;
    }

    private Replica.Applied execute(LogEntry entry, ClientCommand content) {
        if (!server.past.isKept()) {
            return server.replica.apply(entry, content);
        }
        String key = content.command().key();
        Store.Cell before = server.replica.read(key);
        Replica.Applied applied = server.replica.apply(entry, content);
        if (applied.effective()) {
            server.past.replaced(key, before);
        }
        return applied;
    }
}
