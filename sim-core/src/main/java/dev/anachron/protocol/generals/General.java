package dev.anachron.protocol.generals;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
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
import dev.anachron.spi.Spelling;
import dev.anachron.spi.Store;
import dev.anachron.spi.Timer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A node of the Byzantine generals' algorithm OM(m). The first node, the commander, turns each
 * request into an order; the lieutenants pass it on and decide by majority ({@link Council}). Loyal
 * generals execute their decision and answer the client.
 */
final class General implements Node {
    private static final Described DECISION = to -> to.word("a decision on the request");
    private static final Described AFTER_RETREAT =
            to -> to.word("a decision on the request, after it had last decided on retreat");

    /** Whether the general's last decision was to retreat, for stories. */
    private transient boolean retreated;

    private final NodeContext context;
    private final NodeId self;
    private final NodeId commander;
    private final int depth;
    private final long roundNanos;
    private final boolean traitor;
    private final Set<Bug> bugs;

    private final Map<Long, Council> councils = new LinkedHashMap<>();
    private final Store store = new Store();
    /** By client, the last answer. */
    private final Map<NodeId, Response.Done> answers = new LinkedHashMap<>();

    // Only the commander uses the queue and the order.

    private final Deque<Request> waiting = new ArrayDeque<>();
    private long instance;
    private @Nullable Plan currentOrder;

    /** The last message about an order has come: time to decide. */
    record Decide(long instance) implements Timer {
        @Override
        public void describe(Description to) {
            to.word("Decide").value(instance);
        }
    }

    /** A decision, so that a general can continue after a crash. */
    record Decided(long instance, Plan plan) implements Durable {
        @Override
        public void describe(Description to) {
            to.word("decided").value(instance).value(plan);
        }
    }

    General(NodeContext context) {
        this.context = context;
        this.self = context.self();
        this.commander = context.nodes().getFirst();
        this.depth = (int) context.settings().number("depth");
        this.roundNanos = context.settings().duration("round");
        this.traitor =
                GeneralsProtocol.traitors(context.settings(), context.nodes()).contains(self);
        this.bugs = Spelling.constants(Bug.class, context.settings().names("bugs"));
        for (Durable durable : context.saved()) {
            if (durable instanceof Decided decided) {
                instance = Math.max(instance, decided.instance());
                execute(decided.instance(), decided.plan());
            }
        }
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        if (message instanceof Request request) {
            onRequest(request, out);
        } else if (message instanceof Order heard && isHonestPath(from, heard.path())) {
            onOrder(heard, out);
        }
    }

    // Clients

    private void onRequest(Request request, Outbox out) {
        Response.Done answer = answers.get(request.client());
        if (answer != null && answer.serial() == request.serial()) {
            reply(request, answer, out);
        } else if (self.equals(commander)) {
            out.waits(
                    request.client(),
                    to -> to.word("the rounds in which the generals pass on its orders"));
            if (!isKnown(request)) {
                waiting.add(request);
                issueNextOrder(out);
            }
        } else {
            out.waits(request.client(), retreated ? AFTER_RETREAT : DECISION);
        }
    }

    /** Whether the commander has the request already. A repeated request is executed once. */
    private boolean isKnown(Request request) {
        Request current = currentOrder == null ? null : currentOrder.request();
        return waiting.stream().anyMatch(request::repeats)
                || (current != null && request.repeats(current));
    }

    /** One order at a time. */
    private void issueNextOrder(Outbox out) {
        Request request = waiting.peek();
        if (currentOrder == null && request != null) {
            waiting.remove();
            instance++;
            currentOrder = new Plan(request);
            send(new Order(instance, List.of(self), currentOrder), out);
            out.setTimer(new Decide(instance), (depth + 1) * roundNanos);
        }
    }

    // Orders

    /** An oral message comes from the one who says it (assumption A2 of the paper). */
    private boolean isHonestPath(NodeId from, List<NodeId> path) {
        return path.getFirst().equals(commander)
                && path.getLast().equals(from)
                && !path.contains(self)
                && path.size() <= depth + 1;
    }

    private void onOrder(Order heard, Outbox out) {
        if (heard.instance() <= instance && !councils.containsKey(heard.instance())) {
            return; // decided long ago
        }
        Council council = councils.get(heard.instance());
        if (council == null) {
            council = new Council(self, context.nodes(), depth, bugs);
            councils.put(heard.instance(), council);
            instance = Math.max(instance, heard.instance());
            long rounds = depth + 2L - heard.path().size();
            out.setTimer(new Decide(heard.instance()), rounds * roundNanos);
        }
        if (council.hear(heard)) {
            List<NodeId> path = new ArrayList<>(heard.path());
            path.add(self);
            send(new Order(heard.instance(), path, heard.plan()), out);
        }
    }

    /**
     * Sends an order to the generals that have not passed it on yet. A traitor tells each of them
     * something else.
     */
    private void send(Order honest, Outbox out) {
        for (NodeId general : context.nodes()) {
            if (!honest.path().contains(general)) {
                Order told = traitor ? lieInsteadOf(honest) : honest;
                if (told != null) {
                    out.send(general, told);
                }
            }
        }
    }

    /** The truth, retreat, another command, or nothing at all. */
    private @Nullable Order lieInsteadOf(Order honest) {
        Request request = honest.plan().request();
        return switch (context.random().nextInt(4)) {
            case 0 -> honest;
            case 1 -> new Order(honest.instance(), honest.path(), Plan.RETREAT);
            case 2 -> {
                Message lie = request == null ? null : request.forged(context.random());
                yield lie instanceof Request other
                        ? new Order(honest.instance(), honest.path(), new Plan(other))
                        : honest;
            }
            default -> null;
        };
    }

    // Decisions

    @Override
    public void onTimer(Timer timer, Outbox out) {
        if (timer instanceof Decide decide) {
            Council council = councils.remove(decide.instance());
            Plan ownOrder = currentOrder;
            Plan plan = council != null ? council.decision(commander) : ownOrder;
            currentOrder = null;
            if (plan != null && !traitor) {
                decide(decide.instance(), plan, out);
            }
            issueNextOrder(out);
        }
    }

    private void decide(long number, Plan plan, Outbox out) {
        Request request = plan.request();
        Command command = request == null ? null : request.command();
        out.save(new Decided(number, plan));
        out.note(new Fact.Chosen(new Version(1, number), plan, command));
        Response.Done answer = execute(number, plan);
        if (request != null && answer != null) {
            reply(request, answer, out);
        }
    }

    private Response.@Nullable Done execute(long number, Plan plan) {
        Request request = plan.request();
        retreated = request == null;
        if (request == null) {
            return null;
        }
        Version at = new Version(1, number);
        Store.Executed executed = store.apply(request.command(), at);
        Response.Done answer = request.done(executed.value(), executed.cell().version(), at);
        answers.put(request.client(), answer);
        return answer;
    }

    private void reply(Request request, Response.Done answer, Outbox out) {
        if (!traitor) {
            out.reply(request, answer);
        }
    }

    @Override
    public NodeState state() {
        boolean commands = self.equals(commander);
        NodeState.Fields fields =
                new NodeState.Fields().put("order", instance).count("waiting", waiting.size());
        return new NodeState(
                commands ? "commander" : "lieutenant",
                1,
                commands,
                fields.list(),
                List.of(),
                RoleKind.OTHER);
    }

    @Override
    public Value localValue(String key) {
        return store.read(key).value();
    }
}
