package dev.anachron.protocol.transactions;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.base.Value;
import dev.anachron.protocol.transactions.TransactionMessage.Returned;
import dev.anachron.spi.Administer;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Regions;
import dev.anachron.spi.ReplicatedLog;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Timer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node of a replicated shard, as in Spanner (Corbett and others, 2012, section 2.1). A shard
 * behaves like one {@link TransactionsNode} whose disk is never lost: the leader runs it and keeps
 * its records in the shard's log, and a new leader starts it again with them. So a vote or a
 * decision outlives the node that made it. Locks and statements that are only in the leader's
 * memory are lost with it, and their transactions abort.
 */
final class ReplicatedNode implements Node {
    private final NodeContext context;
    private final Shards shards;
    /** The shards as the nodes of one database. */
    private final Shares shares;

    final Shard shard;
    final ReplicatedLog log;
    private final Leaders leaders;
    private final List<Durable> records = new ArrayList<>();
    private long committedPosition;
    /**
     * Records of earlier leaders that this one has committed. Those leaders may not have announced
     * them.
     */
    private final List<Durable> inherited = new ArrayList<>();

    /** The shard's database, if this node leads. */
    private @Nullable TransactionsNode database;

    private long term;
    private final Deque<Held> heldSteps = new ArrayDeque<>();

    ReplicatedNode(NodeContext context, Shards shards, Shares shares, ReplicatedLog.Maker maker) {
        this.context = context;
        this.shards = shards;
        this.shares = shares;
        this.shard = shards.of(context.self());
        this.leaders =
                new Leaders(shards, context.clock(), context.settings().duration("lock-timeout"));
        this.log = maker.make(context, this::onCommitted);
    }

    @Override
    public void start(Outbox out) {
        log.start(out);
        followLeadership(out);
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        switch (message) {
            case Request request -> {
                if (database == null) {
                    passOn(request, out);
                } else {
                    step(node -> node.onMessage(from, request, heldSteps.getLast()), out);
                }
            }
            case Routed answer -> out.send(answer.beyond(), new Routed(from, answer.response()));
            case Returned returned -> {
                if (returned.leader() != null) {
                    leaders.leads(returned.leader());
                    out.send(returned.leader(), returned.message());
                }
            }
            case TransactionMessage ofTransaction -> {
                if (database == null) {
                    out.refuses(
                            from, to -> to.word("it was not serving as the leader of its shard"));
                    out.send(from, new Returned(ofTransaction, log.leader()));
                } else {
                    leaders.leads(from);
                    NodeId sender = name(shards.of(from));
                    step(node -> node.onMessage(sender, ofTransaction, heldSteps.getLast()), out);
                }
            }
            default -> log.onMessage(from, message, out);
        }
        followLeadership(out);
    }

    static boolean forwards(Settings settings) {
        return settings.has("forward") && settings.choice("forward").equals("relay");
    }

    private void passOn(Request request, Outbox out) {
        NodeId leader = log.leader();
        if (context.self().equals(leader)) {
            out.refuses(
                    request.client(),
                    to -> to.word("it had been elected, but could not serve yet"));
        } else if (leader != null && request.router() == null && forwards(context.settings())) {
            out.send(leader, request.by(context.self()));
            out.waits(
                    request.client(),
                    to -> to.value("the leader " + leader + " to handle the forwarded request"));
            return;
        }
        out.reply(request, new Response.Redirect(request.serial(), request.attempt(), leader));
    }

    @Override
    public void onTimer(Timer timer, Outbox out) {
        log.onTimer(timer, out);
        followLeadership(out);
        if (database != null) {
            step(
                    node -> node.onTimer(timer, heldSteps.getLast()),
                    timer instanceof TransactionTimer.CommitWait,
                    out);
        }
    }

    /** Starts the database when this node becomes the leader, and discards it afterwards. */
    private void followLeadership(Outbox out) {
        if (term == log.leadsIn()) {
            return;
        }
        term = log.leadsIn();
        heldSteps.clear();
        database = null;
        if (term > 0) {
            List<Durable> saved = new ArrayList<>(records);
            if (committedPosition > 0) {
                saved.add(new TransactionRecord.Reached(0)); // so that it knows of earlier leaders
            }
            database = database(saved);
            List<Durable> unannounced = List.copyOf(inherited);
            step(
                    node -> {
                        node.inherit(unannounced, heldSteps.getLast());
                        node.start(heldSteps.getLast());
                    },
                    out);
        }
        inherited.clear();
    }

    /** The shard's database with these records on its disk. */
    TransactionsNode database(List<Durable> saved) {
        return new TransactionsNode(
                new NodeContext(
                        name(shard),
                        shares.nodes(),
                        Regions.NONE,
                        context.random(),
                        context.clock(),
                        context.settings(),
                        saved),
                shares,
                true);
    }

    private void step(Consumer<TransactionsNode> handler, Outbox out) {
        step(handler, false, out);
    }

    /**
     * Lets the database do something, and holds back the effects until they are certain.
     *
     * @param decided whether the effects follow from a decision that is in the log already, so that
     *     any later leader would repeat them. They need not wait for the records of this step
     */
    private void step(Consumer<TransactionsNode> handler, boolean decided, Outbox out) {
        TransactionsNode leading = database;
        if (leading == null) {
            return;
        }
        long earlierPosition =
                heldSteps.isEmpty() ? committedPosition : heldSteps.getLast().position;
        Held effects = new Held(this::send, leaders, out);
        effects.position = Long.MAX_VALUE;
        heldSteps.add(effects);
        handler.accept(leading);
        long ownPosition =
                effects.needsMajority() ? log.append(effects.records(), out) : earlierPosition;
        effects.position = decided ? earlierPosition : ownPosition;
        release(out);
        if (effects.position > committedPosition && effects.client != null) {
            out.waits(effects.client, to -> to.word("a majority of its shard to store its log"));
        }
    }

    private void onCommitted(long position, List<Durable> more, Outbox out) {
        records.addAll(more);
        committedPosition = position;
        if (database == null && context.self().equals(log.leader())) {
            inherited.addAll(more);
        }
        if (log.leadsIn() == term) {
            release(out); // otherwise this is the entry of another leader
        }
    }

    private void release(Outbox out) {
        while (!heldSteps.isEmpty() && heldSteps.getFirst().position <= committedPosition) {
            heldSteps.removeFirst().release(out);
        }
    }

    /** Messages to a shard go to its leader. */
    private void send(NodeId to, Message message, Outbox out) {
        NodeId node =
                message instanceof TransactionMessage ? leaders.ask(shards.named(to.name())) : to;
        out.send(node, message);
    }

    static NodeId name(Shard shard) {
        return new NodeId(shard.name());
    }

    @Override
    public boolean heeds(Administer instruction) {
        return log.heeds(instruction);
    }

    @Override
    public NodeState state() {
        NodeState state = log.state();
        if (database == null) {
            return state;
        }
        List<NodeState.Field> fields = new ArrayList<>(database.state().fields());
        fields.addAll(state.fields());
        return new NodeState(
                state.role(), state.epoch(), state.leads(), fields, state.leases(), state.kind());
    }

    @Override
    public @Nullable Message combine(Message first, Message second) {
        return log.combine(first, second);
    }

    @Override
    public Value localValue(String key) {
        return database == null ? Value.NIL : database.localValue(key);
    }
}
