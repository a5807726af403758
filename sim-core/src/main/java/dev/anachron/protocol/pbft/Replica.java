package dev.anachron.protocol.pbft;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.protocol.pbft.PbftDurable.Decided;
import dev.anachron.protocol.pbft.PbftDurable.View;
import dev.anachron.protocol.pbft.PbftMessage.Checkpoint;
import dev.anachron.protocol.pbft.PbftMessage.Relay;
import dev.anachron.protocol.pbft.PbftTimer.Repeat;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.RoleKind;
import dev.anachron.spi.SessionStore;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state that all parts of a PBFT replica share: its view, the decided requests, and the waiting
 * clients. It also executes decided requests in order, answers clients, and starts and stops the
 * {@link ViewTimer}.
 */
final class Replica {
    final NodeContext context;
    final Rules rules;
    final transient Reasons reasons = new Reasons(this);

    private long view;
    /** False between the replica's view change and the new view. */
    private boolean viewBegun = true;

    /** By sequence number. */
    private final SortedMap<Long, Order> decided = new TreeMap<>();

    private final SessionStore state = new SessionStore();
    private long executed;
    /** A digest of all executed requests, in their order. */
    private long digest;
    /** The checkpoints that the replica has reached and not yet told the others. */
    private final List<Checkpoint> reached = new ArrayList<>();

    /** By client, the latest request that is not executed yet. */
    private final Map<NodeId, Waiting> waiting = new LinkedHashMap<>();

    private record Waiting(Request request, long sinceNanos) {}

    private final ViewTimer timer;

    Replica(NodeContext context, Rules rules) {
        this.context = context;
        this.rules = rules;
        this.timer = new ViewTimer(rules, context.clock());
        for (Durable durable : context.saved()) {
            if (durable instanceof View saved) {
                view = saved.number();
                viewBegun = saved.begun();
            } else if (durable instanceof Decided saved) {
                decided.put(saved.number(), saved.order());
            }
        }
    }

    void start(Outbox out) {
        if (!context.saved().isEmpty()) {
            out.note(new Fact.Recover(decided.isEmpty() ? 0 : decided.lastKey()));
        }
        noteRole(out);
        executeAll(out);
    }

    NodeId self() {
        return context.self();
    }

    void broadcast(Message message, Outbox out) {
        context.peers().forEach(other -> out.send(other, message));
    }

    // Views: section 4, "the primary of a view is replica p such that p = v mod |R|"

    long view() {
        return view;
    }

    boolean hasBegun() {
        return viewBegun;
    }

    NodeId primary() {
        return primaryOf(view);
    }

    NodeId primaryOf(long anyView) {
        return primaryOf(anyView, context.nodes());
    }

    static NodeId primaryOf(long view, List<NodeId> replicas) {
        return replicas.get((int) (view % replicas.size()));
    }

    boolean leads() {
        return viewBegun && primary().equals(self());
    }

    /** Section 4.4: the replica leaves its view and waits for a later one. */
    void await(long later, Outbox out) {
        timer.giveUpView(out);
        enter(later, false, out);
        out.setTimer(Repeat.ONLY, rules.repeatNanos());
    }

    /** Section 4.5.2: the timer goes on until the new view has executed a request. */
    void begin(long awaited, Outbox out) {
        enter(awaited, true, out);
        out.cancelTimer(Repeat.ONLY);
        if (waiting.isEmpty()) {
            timer.stop(out);
        } else if (timer.isRunning()) {
            timer.goOnFor(firstWaiting());
        } else {
            timer.start(firstWaiting(), out);
        }
    }

    private void enter(long next, boolean begins, Outbox out) {
        view = next;
        viewBegun = begins;
        out.save(new View(view, viewBegun));
        noteRole(out);
    }

    private void noteRole(Outbox out) {
        out.note(new Fact.Role(role(), "view", view, leads(), kind()));
    }

    String role() {
        return leads() ? "primary" : "backup";
    }

    RoleKind kind() {
        return leads() ? RoleKind.LEADER : RoleKind.REPLICA;
    }

    // Decided requests

    long executed() {
        return executed;
    }

    List<Order> decidedFrom(long number) {
        return List.copyOf(
                decided.subMap(number, Math.max(number, executed + 1)).values());
    }

    boolean knows(long number) {
        return decided.containsKey(number);
    }

    /** The decision is final. Requests are executed in order, so a gap holds up all that follow. */
    void decide(long number, Order order, Outbox out) {
        if (decided.putIfAbsent(number, order) == null) {
            out.save(new Decided(number, order));
            executeAll(out);
        }
    }

    private void executeAll(Outbox out) {
        for (Order next = decided.get(executed + 1);
                next != null;
                next = decided.get(executed + 1)) {
            execute(next, out);
        }
    }

    private void execute(Order order, Outbox out) {
        executed++;
        digest = RandomStream.splitMix(digest ^ order.digest());
        if (rules.isCheckpoint(executed)) {
            reached.add(new Checkpoint(executed, digest));
        }
        out.note(new Fact.Chosen(new Version(view, executed), order, order.command()));
        Version at = new Version(0, executed); // the view in which it learned this does not matter
        if (order instanceof Order.Asked asked) {
            boolean effective = state.apply(at, asked.client(), asked.serial(), asked.command());
            out.note(new Fact.Apply(at, asked, asked.command(), effective));
            Waiting known = waiting.get(asked.client());
            answer(known == null ? asked.request() : known.request(), out);
        } else {
            state.skip(at);
            out.note(new Fact.Apply(at, order, null, false));
        }
    }

    /** The checkpoints reached since the last call. */
    List<Checkpoint> takeReached() {
        List<Checkpoint> taken = List.copyOf(reached);
        reached.clear();
        return taken;
    }

    // Clients: section 4.1

    Collection<Request> waiting() {
        return waiting.values().stream().map(Waiting::request).toList();
    }

    boolean hasExecuted(Request request) {
        SessionStore.Session session = state.session(request.client());
        return session != null && request.serial() <= session.serial();
    }

    /** Every replica replies, and names its view: so the client knows the primary. */
    void answer(Request request, Outbox out) {
        SessionStore.Session session = state.session(request.client());
        if (session == null || request.serial() > session.serial()) {
            return; // this request is not executed yet
        }
        Waiting waited = waiting.remove(request.client());
        if (waited != null
                && viewBegun
                && timer.onExecuted(request.client(), waited.sinceNanos())) {
            if (!timer.runsFor(request.client())) {
                reasons.restartsTimer(out);
            }
            timer.stop(out);
            startTimerIfWaiting(out);
        }
        if (request.serial() == session.serial()) {
            Version position = new Version(view, executed);
            out.reply(request, request.done(session.value(), session.version(), position));
        }
    }

    /**
     * Section 4.4: "a backup is waiting for a request if it received a valid request and has not
     * executed it".
     */
    void expect(Request request, Outbox out) {
        if (hasExecuted(request)) {
            return;
        }
        Waiting known = waiting.get(request.client());
        if (known == null || request.serial() > known.request().serial()) {
            waiting.put(request.client(), new Waiting(request, context.clock().nowNanos()));
            startTimerIfWaiting(out);
        } else if (request.serial() == known.request().serial()
                && request.attempt() > known.request().attempt()) {
            waiting.put(request.client(), new Waiting(request, known.sinceNanos()));
        }
    }

    /** Section 4.1: a backup passes requests on to the primary. */
    void relay(Request request, Outbox out) {
        out.send(primary(), new Relay(request));
    }

    // The timer

    private void startTimerIfWaiting(Outbox out) {
        if (viewBegun && !timer.isRunning() && !waiting.isEmpty()) {
            timer.start(firstWaiting(), out);
        }
    }

    private NodeId firstWaiting() {
        return waiting.keySet().iterator().next();
    }

    /** Section 4.5.2: the new primary gets its time as soon as it can begin. */
    void startTimerForNewView(Outbox out) {
        if (!viewBegun && !timer.isRunning()) {
            timer.start(null, out);
        }
    }

    Value value(String key) {
        return state.read(key).value();
    }
}
