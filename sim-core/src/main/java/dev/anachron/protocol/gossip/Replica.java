package dev.anachron.protocol.gossip;

import dev.anachron.base.Command;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.crdt.Maps;
import dev.anachron.base.crdt.ReplicatedObjects;
import dev.anachron.base.crdt.Types;
import dev.anachron.base.crdt.Update;
import dev.anachron.protocol.gossip.GossipMessage.Pull;
import dev.anachron.protocol.gossip.GossipMessage.Push;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Stored.Holding;
import dev.anachron.spi.FinalState;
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
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A replica of CRDTs. It answers clients at once from its own state, and periodically exchanges
 * that state with random peers and merges theirs.
 */
final class Replica implements Node {
    /** Wall clocks are read in microseconds. */
    private static final long TICK_NANOS = SimTime.MICRO;

    private final NodeContext context;
    private final Rules rules;
    private final Types types;
    private final Style style;
    private final long everyNanos;
    private final long partners;
    private final long replicaNumber;

    private SavedState current = SavedState.NOTHING;
    /** The time of the replica's own last change. */
    private long lastOwnTime;
    /** For each client, its latest change at this replica. */
    private final Map<NodeId, Own> lastByClient = new LinkedHashMap<>();

    /** The exchange between two replicas (Demers and others, 1987, section 1.3). */
    enum Style {
        /** A replica sends its state to its partner. */
        PUSH,
        /** A replica asks for its partner's state. */
        PULL,
        /** A replica sends its state, and asks for its partner's. */
        PUSH_PULL
    }

    /** The next exchange is due. */
    record GossipDue() implements Timer {
        static final GossipDue ONLY = new GossipDue();

        @Override
        public void describe(Description to) {
            to.word("GossipDue");
        }
    }

    Replica(NodeContext context, Rules rules, Types types, Style style) {
        this.context = context;
        this.rules = rules;
        this.types = types;
        this.style = style;
        this.everyNanos = context.settings().duration("interval");
        this.partners = context.settings().number("partners");
        this.replicaNumber = rules.numberOf(context.nodes().indexOf(context.self()) + 1L);
    }

    @Override
    public void start(Outbox out) {
        for (Durable durable : context.saved()) {
            if (durable instanceof Own change) {
                applyChange(change, current.objects().after(change.update()));
            } else if (durable instanceof SavedState state) {
                current = current.merge(state, rules);
            }
        }
        // The first time is random. Otherwise replicas that started together would always gossip at
        // the same moments.
        out.setTimer(GossipDue.ONLY, 1 + context.random().nextLong(everyNanos));
    }

    // Clients

    private void onRequest(Request request, Outbox out) {
        Command command = request.command();
        String key = command.key();
        Own previous = lastByClient.get(request.client());
        if (out.keepsLog()) {
            RuleLog.note(
                    out,
                    request.client(),
                    "shared changes only by gossip, every " + SimTime.length(everyNanos));
        }
        if (command.readsOnly()) {
            Version version = current.newest(key);
            out.note(new Fact.Served(request.client(), request.serial(), Fact.Served.OWN_COPY));
            out.reply(request, request.done(current.objects().value(key), version, version));
        } else if (previous == null || previous.serial() < request.serial()) {
            change(request, out);
        } else if (previous.serial() == request.serial()) {
            answer(request, previous, out);
        }
    }

    private void change(Request request, Outbox out) {
        Command command = request.command();
        long wall = context.clock().wallNanos() / TICK_NANOS;
        Version version = new Version(
                replicaNumber, rules.time(command, wall, current.greatest(), lastOwnTime));
        ReplicatedObjects before = current.objects();
        Update update = before.update(command, types, version);
        if (update == null) {
            out.reply(
                    request,
                    new Response.Refused(
                            request.serial(),
                            request.attempt(),
                            to -> to.word("no object here can do that")));
            return;
        }
        Value old = before.value(command.key());
        ReplicatedObjects after = before.after(update);
        Value value = after.value(command.key());
        Own change = new Own(
                version, request.client(), request.serial(), update, command.answer(old, value));
        if (rules.saves()) {
            out.save(change);
        }
        applyChange(change, after);
        if (rules.keepsAll()) {
            out.note(new Fact.Written(version, request.client(), command, value));
            out.note(new Fact.Stored(version, Holding.BESIDE));
        }
        answer(request, change, out);
    }

    /** Answers at once, before any other replica knows of the change. */
    private void answer(Request request, Own change, Outbox out) {
        if (rules.keepsAll()) {
            out.note(new Fact.Acknowledged(change.version()));
        }
        out.reply(request, request.done(change.answer(), change.version(), change.version()));
    }

    private void applyChange(Own change, ReplicatedObjects after) {
        SortedMap<String, Version> newest =
                Maps.with(current.newest(), change.update().key(), change.version(), Version::max);
        lastOwnTime = change.version().position() + change.update().ids() - 1;
        current = new SavedState(after, newest, Math.max(current.greatest(), lastOwnTime));
        lastByClient.put(change.client(), change);
    }

    // Other replicas

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        if (message instanceof Request request) {
            onRequest(request, out);
        } else if (message instanceof GossipMessage ofPeer) {
            onPeerMessage(from, ofPeer, out);
        }
    }

    private void onPeerMessage(NodeId from, GossipMessage message, Outbox out) {
        switch (message) {
            case Push push -> merge(from, push.kept(), out);
            case Pull _ -> out.send(from, new Push(current));
        }
    }

    private void merge(NodeId from, SavedState theirs, Outbox out) {
        SavedState merged = current.merge(theirs, rules);
        if (!rules.keepsAll()) {
            new MergeReasons(rules, current, theirs, merged).tell(from, out);
        }
        if (merged.equals(current)) {
            current = merged; // the merged state shares more memory with the other replica
            return;
        }
        if (rules.keepsAll()) {
            Maps.changes(current.newest(), merged.newest())
                    .forEach(newer -> out.note(new Fact.Stored(newer.getValue(), Holding.BESIDE)));
        }
        if (rules.saves()) {
            out.save(theirs);
        }
        current = merged;
    }

    @Override
    public void onTimer(Timer timer, Outbox out) {
        List<NodeId> others = new ArrayList<>(context.peers());
        for (long i = 0; i < partners && !others.isEmpty(); i++) {
            NodeId partner = others.remove((int) context.random().nextLong(others.size()));
            if (style != Style.PULL) {
                out.send(partner, new Push(current));
            }
            if (style != Style.PUSH) {
                out.send(partner, Pull.ONLY);
            }
        }
        out.setTimer(GossipDue.ONLY, everyNanos);
    }

    @Override
    public @Nullable List<Fact.Stored> found() {
        if (!rules.keepsAll()) {
            return null;
        }
        Set<Version> versions = new LinkedHashSet<>();
        for (Durable durable : context.saved()) {
            if (durable instanceof Own change) {
                versions.add(change.version());
            } else if (durable instanceof SavedState state) {
                versions.addAll(state.newest().values());
            }
        }
        return versions.stream()
                .map(version -> new Fact.Stored(version, Holding.BESIDE))
                .toList();
    }

    /**
     * The states of some replicas after each has merged all others. Only wrong rules let them
     * differ then.
     */
    static FinalState finalState(List<Replica> replicas) {
        SavedState all = SavedState.NOTHING;
        for (Replica replica : replicas) {
            all = all.merge(replica.current, replica.rules);
        }
        List<SavedState> ends = new ArrayList<>(List.of(all));
        for (Replica replica : replicas) {
            if (!replica.rules.keepsAll()) {
                ends.add(replica.current.merge(all, replica.rules));
            }
        }
        SortedMap<String, FinalState.Content> objects = new TreeMap<>();
        for (String key : all.newest().keySet()) {
            objects.put(
                    key,
                    new FinalState.Content(ends.stream()
                            .map(end -> end.objects().value(key))
                            .distinct()
                            .toList()));
        }
        return new FinalState(objects);
    }

    @Override
    public NodeState state() {
        NodeState.Fields fields =
                new NodeState.Fields().put("objects", current.objects().count());
        return new NodeState("replica", 0, false, fields.list(), List.of(), RoleKind.REPLICA);
    }

    @Override
    public Value localValue(String key) {
        return current.objects().value(key);
    }
}
