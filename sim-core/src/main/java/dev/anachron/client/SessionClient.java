package dev.anachron.client;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.base.ZnodeRequest.Verb;
import dev.anachron.client.ClientSettings.Pace;
import dev.anachron.history.Outcome;
import dev.anachron.spi.ConnectionClosed;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.RoleKind;
import dev.anachron.spi.SessionMessage.Alive;
import dev.anachron.spi.SessionMessage.Call;
import dev.anachron.spi.SessionMessage.Called;
import dev.anachron.spi.SessionMessage.Changed;
import dev.anachron.spi.SessionMessage.Closed;
import dev.anachron.spi.SessionMessage.Connect;
import dev.anachron.spi.SessionMessage.Connected;
import dev.anachron.spi.SessionMessage.Expired;
import dev.anachron.spi.SessionMessage.Heard;
import dev.anachron.spi.SessionMessage.Watch;
import dev.anachron.spi.Timer;
import dev.anachron.workload.Recipe;
import dev.anachron.workload.RecipeContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A client that keeps a session with a coordination service, as ZooKeeper's library does, and
 * leaves it to a {@link Recipe} what to do with it. It is connected to one server. After each third
 * of the session's timeout it sends a heartbeat; after two thirds without an answer it goes to the
 * next server. Only the service ends a session, so the client learns of that when it is connected
 * again. The server answers reads from the server's own copy, after a sync if the client asks for
 * one.
 */
public final class SessionClient implements Node {
    private static final Timer JOIN = ClientTimer.NEXT_OPERATION;
    private static final Timer ALIVE_DUE = new AliveDue();
    private static final int THIRDS = 3;

    private final ClientSettings settings;
    private final Recipe recipe;
    private final ClientContext context;

    // Every request waits for one of these, so they are made once.
    private final transient Described answer =
            to -> to.word("an answer from its server").value(server());
    private final transient Described connection =
            to -> to.word("a connection to").value(server());

    private int server;
    private Link link = Link.NONE;
    private long sessions;

    /**
     * Numbers the requests to connect. It grows whenever an earlier request is out of date about
     * what the client has seen and watches.
     */
    private long connections;

    private long timeoutNanos;
    private long heardNanos;
    /** The latest state of the service that the client has seen. */
    private Version seen = Version.NONE;
    /**
     * The changes that it was told of on this connection. A duplicate must not make up for one that
     * was lost.
     */
    private final Set<Changed> told = new LinkedHashSet<>();

    private final List<Watch> watches = new ArrayList<>();
    private final Deque<Question> questions = new ArrayDeque<>();
    private @Nullable Request waiting;
    private long serial;

    private int process;
    /** The operation under way in the history; -1 if there is none. */
    private int operation = -1;

    private record Question(ZnodeRequest command, boolean synced) {}

    /** The state of the client's session. */
    private enum Link {
        /** The client has no session. */
        NONE,
        OPENING,
        /** The client looks for a server that goes on with the session. */
        CONNECTING,
        CONNECTED
    }

    /** Time to say that the client is alive. */
    record AliveDue() implements Timer {
        @Override
        public void describe(Description to) {
            to.word("AliveDue");
        }
    }

    public SessionClient(ClientSettings settings, Recipe recipe, ClientContext context) {
        this.settings = settings;
        this.recipe = recipe;
        this.context = context;
        this.server = seesAll() ? context.number() % settings.sees().size() : 0;
        this.process = context.number();
    }

    /**
     * Clients that see all servers are spread over them; others begin with the first one that they
     * name.
     */
    private boolean seesAll() {
        return settings.sees().equals(context.shards().all().getFirst().nodes());
    }

    @Override
    public void start(Outbox out) {
        out.setTimer(JOIN, settings.pace() instanceof Pace.Think think ? think.nanos() : 1);
    }

    private NodeId server() {
        return settings.sees().get(server);
    }

    public boolean isConnectedTo(NodeId node) {
        return link == Link.CONNECTED && server().equals(node);
    }

    private String session() {
        return settings.id() + "/" + sessions;
    }

    private long nowNanos() {
        return context.clock().nowNanos();
    }

    // Messages

    /** Ignores messages from an earlier server or for an earlier session. */
    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        if (message instanceof Call call && recipe.serves()) {
            out.send(from, new Called(call.number()));
        } else if (message instanceof Called called) {
            recipe.called(called.number(), from, context(out));
        }
        if (!from.equals(server())) {
            return;
        }
        heardNanos = nowNanos();
        switch (message) {
            case Response response -> onResponse(response, out);
            case Connected connected when isOf(connected.session()) -> onConnected(connected, out);
            case Changed changed
            when isOf(changed.session()) -> {
                told.add(changed);
                onChanged(changed.path(), changed.children(), changed.at(), out);
            }
            // A message was lost, which breaks a connection.
            case Heard heard
            when isOf(heard.session()) && heard.told() > told.size() -> disconnect(out);
            case Closed closed when isOf(closed.session()) -> onClosed(out);
            case ConnectionClosed _ -> onClosed(out);
            case Expired expired when isOf(expired.session()) -> onExpired(out);
            default -> {}
        }
    }

    private boolean isOf(String session) {
        return link != Link.NONE && session.equals(session());
    }

    private void onConnected(Connected message, Outbox out) {
        boolean late = message.connection() != 0 && message.connection() != connections;
        if (link != Link.CONNECTING || late) {
            return;
        }
        boolean first = timeoutNanos == 0;
        link = Link.CONNECTED;
        timeoutNanos = message.timeoutNanos();
        told.clear();
        out.cancelTimer(ClientTimer.RETRY_DUE);
        out.setTimer(ALIVE_DUE, timeoutNanos / THIRDS);
        if (first) {
            recipe.joined(context(out));
        } else {
            recipe.reconnected(context(out));
        }
        askNext(out);
    }

    private void onResponse(Response response, Outbox out) {
        Request current = waiting;
        if (current == null || response.serial() != current.serial()) {
            return;
        }
        if (!(response instanceof Response.Done done)) {
            return; // until the retry timer asks again
        }
        waiting = null;
        out.cancelTimer(ClientTimer.RETRY_DUE);
        see(done.position());
        ZnodeRequest asked = (ZnodeRequest) current.command();
        if (asked.verb() == Verb.OPEN) {
            connect(out);
        } else {
            onAnswer(asked, done, out);
            askNext(out);
        }
    }

    private void see(Version position) {
        if (position.position() > seen.position()) {
            seen = position;
        }
    }

    /**
     * Passes an answer to the recipe. If the answer shows a watched change whose notification was
     * lost, the recipe is notified first.
     */
    private void onAnswer(ZnodeRequest asked, Response.Done done, Outbox out) {
        boolean children = asked.verb() == Verb.CHILDREN;
        if (asked.readsOnly()) {
            for (Watch watch : List.copyOf(watches)) {
                boolean same = watch.path().equals(asked.key()) && watch.children() == children;
                if (same && !watch.since().equals(done.version())) {
                    onChanged(watch.path(), children, done.position(), out);
                }
            }
            out.note(new Fact.Informed(asked.key(), children, done.value(), done.position()));
        }
        if (asked.watch()) {
            watches.add(new Watch(asked.key(), children, done.version()));
        }
        recipe.answered(asked, done.value(), done.version(), context(out));
    }

    private void onChanged(String path, boolean children, Version at, Outbox out) {
        boolean wanted = watches.removeIf(
                watch -> watch.path().equals(path) && watch.children() == children);
        if (wanted) {
            see(at);
            if (link == Link.CONNECTING) {
                connections++;
            }
            out.note(new Fact.Informed(path, children, null, at));
            recipe.told(path, context(out));
            askNext(out);
        }
    }

    private void onClosed(Outbox out) {
        if (link == Link.CONNECTED) {
            disconnect(out);
        } // otherwise the retry timer asks the next server
    }

    private void onExpired(Outbox out) {
        dropRequests(out);
        watches.clear();
        link = Link.NONE;
        if (timeoutNanos > 0) { // otherwise it never joined
            recipe.ended(context(out));
        }
        start(out);
    }

    // Timers

    @Override
    public void onTimer(Timer timer, Outbox out) {
        switch (timer) {
            case ClientTimer.NextOperation _ -> open(out);
            case ClientTimer.RetryDue _ -> onRetryDue(out);
            case AliveDue _ -> onAliveDue(out);
            case ClientTimer.WorkDone _ -> {
                recipe.worked(context(out));
                askNext(out);
            }
            default -> {}
        }
    }

    private void onRetryDue(Outbox out) {
        Request current = waiting;
        if (link == Link.CONNECTING) {
            server = (server + 1) % settings.sees().size();
            connect(out);
        } else if (current != null) {
            if (link == Link.OPENING) {
                server = (server + 1) % settings.sees().size();
            }
            send(current.attempt(current.attempt() + 1), out);
        }
    }

    private void onAliveDue(Outbox out) {
        if (link != Link.CONNECTED) {
            return;
        }
        long leftNanos = heardNanos + 2 * timeoutNanos / THIRDS - nowNanos();
        if (leftNanos <= 0) {
            disconnect(out);
        } else {
            out.send(server(), new Alive(session()));
            out.setTimer(ALIVE_DUE, Math.min(leftNanos, timeoutNanos / THIRDS));
        }
    }

    // Requests and connections

    private void open(Outbox out) {
        sessions++;
        timeoutNanos = 0;
        link = Link.OPENING;
        request(new Question(new ZnodeRequest(Verb.OPEN, "", session()), false), out);
    }

    private void request(Question question, Outbox out) {
        serial++;
        ZnodeRequest command = question.command();
        boolean syncs =
                question.synced() || settings.levels().reads().equals(ConsistencyLevel.LEADER);
        ConsistencyLevel read = syncs ? ConsistencyLevel.LEADER : ConsistencyLevel.SESSION;
        ConsistencyLevel level = command.readsOnly() ? read : ConsistencyLevel.STRONG;
        send(
                new Request(
                        settings.id(),
                        serial,
                        1,
                        command,
                        level,
                        Version.NONE, // the server has compared what the client has seen
                        VersionVector.NONE,
                        0,
                        false,
                        null),
                out);
    }

    private void send(Request request, Outbox out) {
        waiting = request;
        out.send(server(), request);
        out.waits(settings.id(), answer);
        out.setTimer(ClientTimer.RETRY_DUE, settings.retryNanos());
    }

    private void connect(Outbox out) {
        if (link != Link.CONNECTING) {
            connections++;
        }
        link = Link.CONNECTING;
        out.send(server(), new Connect(session(), seen, watches, connections));
        out.waits(settings.id(), connection);
        out.setTimer(ClientTimer.RETRY_DUE, settings.retryNanos());
    }

    /**
     * Drops the unanswered requests and their timers. A dropped request may still have taken
     * effect.
     */
    private void dropRequests(Outbox out) {
        waiting = null;
        questions.clear();
        out.cancelTimer(ClientTimer.RETRY_DUE);
        out.cancelTimer(ALIVE_DUE);
        out.cancelTimer(ClientTimer.WORK_DONE);
    }

    private void disconnect(Outbox out) {
        dropRequests(out);
        recipe.suspended(context(out));
        server = (server + 1) % settings.sees().size();
        connect(out);
    }

    private void askNext(Outbox out) {
        if (waiting == null && link == Link.CONNECTED && !questions.isEmpty()) {
            request(questions.remove(), out);
        }
    }

    private RecipeContext context(Outbox out) {
        return new RecipeContext() {
            @Override
            public String client() {
                return settings.id().name();
            }

            @Override
            public void ask(Verb verb, String path, boolean watch) {
                questions.add(new Question(new ZnodeRequest(verb, path, session(), watch), false));
            }

            @Override
            public void askSynced(Verb verb, String path) {
                questions.add(new Question(new ZnodeRequest(verb, path, session(), false), true));
            }

            @Override
            public void call(NodeId server, long number) {
                // A node that lies can name a server that does not exist.
                if (context.exists().test(server)) {
                    out.send(server, new Call(number));
                }
            }

            @Override
            public void begin(Command command) {
                operation = context.log().invoked(settings.id(), process, command);
            }

            @Override
            public void done(Value value) {
                Response.Done done = new Response.Done(serial, 1, value, Version.NONE, seen);
                context.log().returned(operation, Outcome.OK, done, server());
            }

            @Override
            public void doneFromCopy(Value value, Version version) {
                Response.Done done = new Response.Done(serial, 1, value, version, Version.NONE);
                context.log().returned(operation, Outcome.OK, done, null); // no node was asked
            }

            @Override
            public void doneBy(NodeId server) {
                Response.Done done =
                        new Response.Done(serial, 1, Value.NIL, Version.NONE, Version.NONE);
                context.log().returned(operation, Outcome.OK, done, server);
            }

            @Override
            public void failed() {
                context.log().returned(operation, Outcome.FAIL, null, null);
            }

            @Override
            public void work(long nanos) {
                out.setTimer(ClientTimer.WORK_DONE, nanos);
            }

            @Override
            public long timeoutNanos() {
                return timeoutNanos;
            }

            @Override
            public Version seen() {
                return seen;
            }

            @Override
            public void note(Fact fact) {
                out.note(fact);
            }

            @Override
            public void waits(Described what) {
                out.waits(settings.id(), what);
            }
        };
    }

    @Override
    public NodeState state() {
        return new NodeState("client", 0, false, List.of(), recipe.leases(), RoleKind.OTHER);
    }
}
