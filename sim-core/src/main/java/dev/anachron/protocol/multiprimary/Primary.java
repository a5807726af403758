package dev.anachron.protocol.multiprimary;

import dev.anachron.base.Command;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionNotation;
import dev.anachron.base.VersionVector;
import dev.anachron.base.crdt.Types;
import dev.anachron.base.crdt.Update;
import dev.anachron.protocol.multiprimary.Change.Effect;
import dev.anachron.protocol.multiprimary.MultiPrimaryMessage.Changes;
import dev.anachron.protocol.multiprimary.MultiPrimaryMessage.Known;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One of several primaries: it serves its clients from its own copy, and exchanges changes with the
 * others.
 */
final class Primary implements Node {
    /** Wall clocks are read in microseconds. */
    private static final long TICK_NANOS = SimTime.MICRO;

    private final NodeContext context;
    private final Conflicts conflicts;
    private final boolean hybrid;
    private final long exchangeNanos;

    private final Map<String, ObjectState> copies = new LinkedHashMap<>();
    private final KnownChanges changes = new KnownChanges();

    private VersionVector known = VersionVector.NONE;
    /** By client, the latest change that this primary knows. */
    private final Map<NodeId, Change> lastByClient = new LinkedHashMap<>();

    private final long ownNumber;
    private Version lastOwn;
    /**
     * The last time that this primary has used. One change may use several, so this can be later
     * than its version.
     */
    private long lastOwnTime;
    /** The greatest time that any known change has used. */
    private long greatestTime;

    /** Time to ask another primary for changes. */
    record ExchangeDue() implements Timer {
        static final ExchangeDue ONLY = new ExchangeDue();

        @Override
        public void describe(Description to) {
            to.word("ExchangeDue");
        }
    }

    Primary(NodeContext context, Conflicts conflicts, boolean hybrid, long exchangeNanos) {
        this.context = context;
        this.conflicts = conflicts;
        // Ids that follow each other must grow, or a text would not be in the order of its writer.
        this.hybrid = hybrid || conflicts == Conflicts.MERGE;
        this.exchangeNanos = exchangeNanos;
        this.ownNumber = context.nodes().indexOf(context.self()) + 1L;
        this.lastOwn = new Version(ownNumber, 0);
    }

    @Override
    public void start(Outbox out) {
        for (Durable durable : context.saved()) {
            if (durable instanceof Change change) {
                take(change, out);
            }
        }
        out.setTimer(ExchangeDue.ONLY, exchangeNanos);
    }

    // Clients

    private void onRequest(Request request, Outbox out) {
        Command command = request.command();
        Change previous = lastByClient.get(request.client());
        if (command.readsOnly()) {
            ObjectState copy = copy(command.key());
            Change newest = copy.last();
            Version version = newest == null ? Version.NONE : newest.version();
            out.note(new Fact.Served(request.client(), request.serial(), Fact.Served.OWN_COPY));
            out.reply(request, request.done(copy.value(), version, version));
        } else if (previous == null || previous.serial() < request.serial()) {
            Change change = change(request);
            if (change == null) {
                out.reply(
                        request,
                        new Response.Refused(
                                request.serial(),
                                request.attempt(),
                                to -> to.word("no object here can do that")));
                return;
            }
            out.note(new Fact.Written(
                    change.version(), change.client(), command, change.value(), madeOf(command)));
            out.save(change);
            take(change, out);
            sayIfLost(request.client(), change, out);
            if (command.answers()) {
                RuleLog.note(
                        out,
                        request.client(),
                        "decided from its own copy, without waiting for the other primaries");
            }
            context.peers().forEach(peer -> out.send(peer, new Changes(List.of(change))));
            answer(request, change, out);
        } else if (previous.serial() == request.serial()) {
            answer(request, previous, out);
        }
    }

    /** Answers at once, before the other primaries know of the change. */
    private static void answer(Request request, Change change, Outbox out) {
        out.note(new Fact.Acknowledged(change.version()));
        out.reply(request, request.done(change.answer(), change.version(), change.version()));
    }

    /**
     * The version from which a change is computed. Null if every primary executes the change on
     * what it has.
     */
    private @Nullable List<Version> madeOf(Command command) {
        Change held = copy(command.key()).last();
        return conflicts == Conflicts.REPLAY || conflicts == Conflicts.MERGE
                ? null
                : held == null ? List.of() : List.of(held.version());
    }

    /** The change that a request asks for; null if its object is of a type that cannot do that. */
    private @Nullable Change change(Request request) {
        Command command = request.command();
        Version version = new Version(ownNumber, nextTime());
        ObjectState copy = copy(command.key());
        Value before = copy.value();
        Value after;
        Effect effect = null;
        if (conflicts == Conflicts.MERGE) {
            Update update = copy.merged().update(command, Types.USUAL, version);
            if (update == null) {
                return null;
            }
            effect = new Effect(update, known);
            after = copy.merged().after(update).value(command.key());
        } else {
            after = Conflicts.executed(command, before);
        }
        return new Change(
                version,
                lastOwn,
                request.client(),
                request.serial(),
                command,
                after,
                command.answer(before, after),
                effect,
                madeOf(command) != null);
    }

    /**
     * The time for a new change, by the wall clock. A hybrid clock is never behind a change that
     * its primary knows (Kulkarni and others, "Logical physical clocks", 2014), so a write that
     * follows another one also wins over it.
     */
    private long nextTime() {
        long wall = context.clock().wallNanos() / TICK_NANOS;
        return Math.max(wall, (hybrid ? greatestTime : lastOwnTime) + 1);
    }

    // The others

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        if (message instanceof Request request) {
            onRequest(request, out);
        } else if (message instanceof MultiPrimaryMessage ofPeer) {
            onPeerMessage(from, ofPeer, out);
        }
    }

    private void onPeerMessage(NodeId from, MultiPrimaryMessage message, Outbox out) {
        switch (message) {
            case Changes sent -> {
                for (Change change : sent.changes()) {
                    onChange(from, change, out);
                }
            }
            case Known theirs -> {
                List<Change> missing = changes.missingIn(theirs.versions());
                if (!missing.isEmpty()) {
                    out.send(from, new Changes(missing));
                }
            }
        }
    }

    private void onChange(NodeId from, Change change, Outbox out) {
        if (known.covers(change.version())) {
            return;
        }
        if (isNext(change)) {
            out.save(change);
            take(change, out);
            sayIfLost(from, change, out);
        } else {
            out.refuses(from, to -> to.word("it lacked earlier changes"));
        }
    }

    private void sayIfLost(NodeId from, Change change, Outbox out) {
        Change kept =
                conflicts == Conflicts.LAST_WRITE_WINS ? copy(change.key()).last() : null;
        if (kept != null && change.isOlderThan(kept)) {
            out.refuses(
                    from,
                    to -> to.value(new VersionNotation(TICK_NANOS)
                            .kept(change.key(), kept.version(), change.version())));
        }
    }

    /**
     * Whether this primary knows all earlier changes of the same primary. Otherwise it would never
     * ask for the missing ones. Before it merges a change, it must also know those that the other
     * primary knew: a removal names additions (RR-7506, section 2.2.2).
     */
    private boolean isNext(Change change) {
        Effect effect = change.effect();
        return (change.previous().position() == 0 || known.covers(change.previous()))
                && (effect == null || known.covers(effect.after()));
    }

    @Override
    public void onTimer(Timer timer, Outbox out) {
        context.peers().forEach(peer -> out.send(peer, new Known(known)));
        out.setTimer(ExchangeDue.ONLY, exchangeNanos);
    }

    // What it has

    private ObjectState copy(String key) {
        ObjectState copy = copies.get(key);
        return copy == null ? conflicts.newObject() : copy;
    }

    private void take(Change change, Outbox out) {
        changes.add(change);
        known = known.with(change.version());
        long lastTime = change.version().position() + change.ids() - 1;
        greatestTime = Math.max(greatestTime, lastTime);
        if (change.version().epoch() == ownNumber) {
            lastOwn = change.version();
            lastOwnTime = lastTime;
        }
        lastByClient.merge(
                change.client(), change, (old, now) -> now.serial() > old.serial() ? now : old);
        Fact.Stored.Holding holding =
                copies.computeIfAbsent(change.key(), _ -> conflicts.newObject()).take(change);
        if (holding != null) {
            out.note(new Fact.Stored(
                    change.version(),
                    holding,
                    new Fact.Stored.Content(change.key(), change.value())));
        }
    }

    @Override
    public NodeState state() {
        NodeState.Fields fields =
                new NodeState.Fields().put("objects", copies.size()).put("changes", changes.size());
        return new NodeState("primary", 0, false, fields.list(), List.of(), RoleKind.LEADER);
    }

    @Override
    public Value localValue(String key) {
        return copy(key).value();
    }
}
