package dev.anachron.protocol.lock;

import dev.anachron.base.Command;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.protocol.lock.LockMessage.Register;
import dev.anachron.protocol.lock.LockMessage.Registered;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Lease.Change;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.RoleKind;
import dev.anachron.spi.Timer;
import dev.anachron.spi.internal.RuleLog;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives each lock to one client at a time, for one lease, with a token greater than every earlier
 * one. A lease ends when its holder gives the lock back, or when it has expired by this node's
 * clock. After a restart every lease starts again, since this node does not know how long it was
 * down.
 *
 * <p>A lock is free, promised or given. It is promised while the storage does not know its token
 * yet, with {@code register} only.
 */
final class LockService implements Node {
    private final NodeContext context;
    private final NodeId storage;
    private final long leaseNanos;
    private final boolean registers;
    private final SortedMap<String, Hold> holds = new TreeMap<>();
    private long lastToken;

    /** A lock that is not free. */
    private static final class Hold {
        final String lock;
        final NodeId client;
        final long serial;
        final long token;
        final long endsNanos;
        boolean given;
        /** The request to answer when the storage knows the token; null if there is none. */
        @Nullable
        Request waiting;

        Hold(String lock, NodeId client, long serial, long token, long endsNanos) {
            this.lock = lock;
            this.client = client;
            this.serial = serial;
            this.token = token;
            this.endsNanos = endsNanos;
        }

        boolean isFor(Request request) {
            return client.equals(request.client()) && serial == request.serial();
        }
    }

    /** The lease with this token should have expired. */
    record LeaseOver(String lock, long token) implements Timer {
        @Override
        public void describe(Description to) {
            to.word("LeaseOver").value(lock).put("token", token);
        }
    }

    LockService(NodeContext context, NodeId storage) {
        this.context = context;
        this.storage = storage;
        this.leaseNanos = context.settings().duration("lease");
        this.registers = context.settings().flag("register");
        this.lastToken = LockProtocol.firstToken(context) - 1;
    }

    @Override
    public void start(Outbox out) {
        for (Durable saved : context.saved()) {
            if (saved instanceof LockRecord.Given given) {
                lastToken = given.token();
                Hold hold = newHold(given.lock(), given.client(), given.serial());
                hold.given = true; // the client may have got the lock before the restart
                holds.put(given.lock(), hold);
            } else if (saved instanceof LockRecord.Free free) {
                holds.remove(free.lock());
            }
        }
        holds.values().forEach(hold -> out.setTimer(expiryTimer(hold), leaseNanos));
    }

    private Hold newHold(String lock, NodeId client, long serial) {
        long endsNanos = SimTime.plus(LockProtocol.nowNanos(context), leaseNanos);
        return new Hold(lock, client, serial, lastToken, endsNanos);
    }

    private static LeaseOver expiryTimer(Hold hold) {
        return new LeaseOver(hold.lock, hold.token);
    }

    // Messages

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        if (message instanceof Request request) {
            onRequest(request, out);
        } else if (message instanceof LockMessage ofPeer) {
            switch (ofPeer) {
                case Registered registered -> onRegistered(registered, out);
                case LockMessage.Register _ -> {} // for the storage
            }
        }
    }

    private void onRequest(Request request, Outbox out) {
        Command command = request.command();
        if (command instanceof Command.Acquire acquire) {
            onAcquire(request, acquire.key(), out);
        } else if (command instanceof Command.Release release) {
            onRelease(request, release, out);
        } else {
            out.reply(request, new Response.Redirect(request.serial(), request.attempt(), storage));
        }
    }

    private void onAcquire(Request request, String lock, Outbox out) {
        Hold held = currentHold(lock, out);
        if (held != null && !held.client.equals(request.client())) {
            out.refuses(
                    request.client(),
                    to -> to.value("it kept the lock for " + held.client
                            + ", whose lease had not run out"));
            Reason reason = new Reason.HeldBy(held.client, held.token);
            out.reply(request, new Response.Busy(request.serial(), request.attempt(), reason));
            return;
        }
        // a client that sends a new request has given up its earlier hold
        Hold hold = held != null && held.isFor(request) ? held : promise(request, lock, out);
        hold.waiting = request;
        if (registers && !hold.given) {
            out.waits(request.client(), to -> to.word("the storage to confirm the new token"));
            out.send(storage, new Register(hold.token));
        } else {
            give(hold, out);
        }
    }

    private Hold promise(Request request, String lock, Outbox out) {
        free(lock, Change.RELEASED, out);
        lastToken++;
        Hold hold = newHold(lock, request.client(), request.serial());
        holds.put(lock, hold);
        out.save(new LockRecord.Given(lock, hold.client, hold.serial, hold.token));
        out.setTimer(expiryTimer(hold), leaseNanos);
        return hold;
    }

    private void onRegistered(Registered registered, Outbox out) {
        for (Hold hold : holds.values()) {
            if (hold.token == registered.token()) {
                give(hold, out);
            }
        }
    }

    /** Answers a client. A retry gets the same token, with the rest of the lease. */
    private void give(Hold hold, Outbox out) {
        if (!hold.given) {
            hold.given = true;
            out.note(new Fact.Lease(hold.lock, hold.client, hold.token, Change.GIVEN));
            if (out.keepsLog()) {
                RuleLog.note(
                        out,
                        hold.client,
                        "gave leases of " + SimTime.length(leaseNanos)
                                + (LockProtocol.goesByWallClock(context)
                                        ? " by its wall clock"
                                        : ""));
            }
        }
        Request request = hold.waiting;
        if (request != null) {
            hold.waiting = null;
            long leftNanos = hold.endsNanos - LockProtocol.nowNanos(context);
            done(request, new Value.Grant(hold.token, leftNanos), out);
        }
    }

    private void onRelease(Request request, Command.Release release, Outbox out) {
        Hold held = currentHold(release.key(), out);
        boolean holder = held != null && held.token == release.token();
        if (holder || (held != null && LockProtocol.releasesAnyHolder(context))) {
            free(release.key(), Change.RELEASED, out);
            done(request, Value.NIL, out);
        } else {
            out.refuses(request.client(), to -> to.word("it had no running lease with that token"));
            Reason reason = new Reason.NotTheHolder(release.token());
            out.reply(request, new Response.Refused(request.serial(), request.attempt(), reason));
        }
    }

    private static void done(Request request, Value value, Outbox out) {
        out.reply(request, request.done(value, Version.NONE, Version.NONE));
    }

    // Timers

    @Override
    public void onTimer(Timer timer, Outbox out) {
        if (timer instanceof LeaseOver over) {
            Hold hold = holds.get(over.lock());
            if (hold == null || hold.token != over.token()) {
                return;
            }
            long leftNanos = hold.endsNanos - LockProtocol.nowNanos(context);
            if (leftNanos > 0) { // the clock was set back
                out.setTimer(over, leftNanos);
            } else {
                free(over.lock(), Change.EXPIRED, out);
            }
        }
    }

    // Helpers, in call order

    /**
     * The current hold on a lock. The clock decides whether it has expired, since a timer may be
     * late.
     */
    private @Nullable Hold currentHold(String lock, Outbox out) {
        Hold hold = holds.get(lock);
        if (hold != null && LockProtocol.nowNanos(context) >= hold.endsNanos) {
            free(lock, Change.EXPIRED, out);
        }
        return holds.get(lock);
    }

    private void free(String lock, Change change, Outbox out) {
        Hold hold = holds.remove(lock);
        if (hold == null) {
            return;
        }
        out.save(new LockRecord.Free(lock));
        out.cancelTimer(expiryTimer(hold));
        if (hold.given) {
            out.note(new Fact.Lease(lock, hold.client, hold.token, change));
        }
    }

    @Override
    public NodeState state() {
        NodeState.Fields fields = new NodeState.Fields().token("last token", lastToken);
        List<NodeState.Lease> leases = new ArrayList<>();
        boolean byWallClock = LockProtocol.goesByWallClock(context);
        for (Hold hold : holds.values()) {
            String who = hold.client + " with " + hold.token;
            String untilWhen = SimTime.text(hold.endsNanos);
            fields.put(hold.lock, hold.given ? who + " until " + untilWhen : "promised to " + who);
            leases.add(new NodeState.Lease(
                    hold.lock + " of " + hold.client, hold.endsNanos, byWallClock, false));
        }
        return new NodeState(
                "lock service", lastToken, true, fields.list(), leases, RoleKind.SERVICE);
    }
}
