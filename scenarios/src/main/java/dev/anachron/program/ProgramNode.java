package dev.anachron.program;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.codec.json.JsonValue;
import dev.anachron.guest.Guest;
import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.program.facts.FactLine;
import dev.anachron.program.maelstrom.MaelstromWorkload;
import dev.anachron.program.maelstrom.ProgramMessage;
import dev.anachron.program.maelstrom.RawObject;
import dev.anachron.program.maelstrom.Services;
import dev.anachron.program.maelstrom.WireNames;
import dev.anachron.program.maelstrom.WireValues;
import dev.anachron.program.process.RealTime;
import dev.anachron.spi.ConsensusState;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.RoleKind;
import dev.anachron.spi.Timer;
import dev.anachron.trace.LogLine;
import dev.anachron.trace.TraceEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The simulated node for one process of the user's program. It passes each message to the process
 * as a JSON line, lets it run until it waits, and routes its output to nodes, clients, services or
 * its disk. When a wait of the process ends in virtual time, a timer wakes it.
 */
final class ProgramNode implements Node {
    /**
     * Each node's clock starts this much behind the previous node's, since programs seed their
     * random numbers with the time.
     */
    private static final long START_GAP_NANOS = 1_013_007;

    private static final long HANDSHAKE_POLL_NANOS = SimTime.MILLI;

    /**
     * Messages of a node to itself take no time, so that a program that answers each with another
     * would never end.
     */
    private static final int TO_SELF_AT_MOST = 10_000;

    private final NodeContext context;
    private final ProgramRun run;
    private final MaelstromWorkload workload;
    private final boolean logsMessages;
    private final Handshake handshake;
    private final ProgramDisk disk;
    private final ProgramFacts facts;
    private final ClientReplies replies;
    private final Map<String, NodeId> nodes = new HashMap<>();
    /** Messages from the node itself and from its disk, which do not use the network. */
    private final Deque<Local> toSelf = new ArrayDeque<>();

    /** Requests that came before the handshake was over. */
    private final List<Request> earlyRequests = new ArrayList<>();

    /** How far the program's clocks are ahead of the node's. */
    private long aheadNanos;

    private @Nullable Guest program;
    private long wakesAtNanos = Long.MAX_VALUE;
    private boolean ready;
    private Wake wake = new Wake(false);
    private long received;
    private long lastChecked;
    private long sentCount;
    private long serviceAnswers;

    /**
     * The timer for the end of a program's wait. Many waits do nothing, so it is traced only for
     * programs that note facts.
     */
    private record Wake(boolean traced) implements Timer {
        @Override
        public boolean isTraced() {
            return traced;
        }

        @Override
        public void describe(Description to) {
            to.word("Wake");
        }
    }

    /** A service answers the node. */
    private record Served(long number, String service, RawObject body) implements Timer {
        @Override
        public void describe(Description to) {
            to.word(service);
            new ProgramMessage(String.valueOf(body.text("type")), null, body).describe(to);
        }
    }

    private record Local(String from, JsonValue body) {}

    /** The node checks whether its handshake can go on. */
    private record HandshakePoll() implements Timer {
        @Override
        public boolean isTraced() {
            return false;
        }

        @Override
        public void describe(Description to) {
            to.word("HandshakePoll");
        }
    }

    ProgramNode(NodeContext context, ProgramRun run) {
        this.context = context;
        this.run = run;
        this.workload = MaelstromWorkload.of(context.settings().choice(ProgramProtocol.WORKLOAD));
        this.logsMessages = ProgramProtocol.isOn(ProgramProtocol.LOG_MESSAGES, context.settings());
        this.handshake = new Handshake(context, run, workload);
        this.disk = new ProgramDisk(context);
        this.facts = new ProgramFacts(context, run);
        this.replies = new ClientReplies(context, run, workload);
        context.nodes().forEach(node -> nodes.put(node.name(), node));
    }

    @Override
    public void start(Outbox out) {
        aheadNanos = -START_GAP_NANOS * context.nodes().indexOf(context.self());
        program = run.start(context, aheadNanos);
        handle(out, () -> {
            deliver(WireNames.STARTER, handshake.init(), out);
            routeOutput(program().untilQuiet(), out);
            aheadNanos = 0;
            continueHandshake(0, out);
        });
        run.protocol.refuseUnseenTimers(program());
    }

    private void continueHandshake(long retryNanos, Outbox out) {
        JsonObject topology = handshake.topology();
        if (topology != null) {
            deliver(WireNames.STARTER, topology, out);
            routeOutput(program().untilQuiet(), out);
        }
        ready = handshake.isOver();
        run.handshakeLasted(context.clock().nowNanos());
        if (!ready) {
            out.setTimer(new HandshakePoll(), retryNanos);
            return;
        }

        for (Request request : earlyRequests) {
            passRequest(request, out);
            routeOutput(program().untilQuiet(), out);
        }
        earlyRequests.clear();
    }

    /** Maelstrom has no instructions of operators, so they are ignored. */
    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        switch (message) {
            case Request request when !ready -> earlyRequests.add(request);
            case Request request -> handle(out, () -> passRequest(request, out));
            case ProgramMessage sent -> {
                facts.begins(sent.clock());
                String source = Objects.requireNonNullElse(sent.source(), from.name());
                handle(out, () -> deliver(source, sent.body(), out));
            }
            default -> {}
        }
    }

    private void passRequest(Request request, Outbox out) {
        JsonObject body = workload.ask(request.command(), run.names);
        if (body == null) {
            throw new MisbehavedProgramException("Maelstrom's workload '" + workload.text
                    + "' has no request for '" + request.command().text()
                    + "'; expected clients with workload: " + workload.example());
        }
        deliver(run.asks(request), body.put("msg_id", request.serial()), out);
    }

    @Override
    public void onTimer(Timer timer, Outbox out) {
        switch (timer) {
            case Served answer -> handle(out, () -> deliver(answer.service(), answer.body(), out));
            case HandshakePoll _
            when !handshake.isOver() && !handshake.isTopologyDue() -> {
                handshake.checkTime();
                continueHandshake(HANDSHAKE_POLL_NANOS, out);
            }
            case HandshakePoll _ -> handle(out, () -> continueHandshake(HANDSHAKE_POLL_NANOS, out));
            default -> {
                // If a fault fires the timer early, the program's wait ends only with a jump of its
                // clocks.
                aheadNanos += run.realTime() == null
                        ? Math.max(0, wakesAtNanos - context.clock().nowNanos())
                        : 0;
                wakesAtNanos = Long.MAX_VALUE;
                handle(out, () -> program().wake());
            }
        }
    }

    /** Gives the program an input, and lets it run until it waits. */
    private void handle(Outbox out, Runnable input) {
        try {
            facts.begins(Map.of());
            setClocks();
            input.run();
            runUntilIdle(out);
        } catch (RuntimeException e) {
            ProgramRun.awaitEndOfJava();
            run.stop(context.self());
            throw e;
        }
    }

    private void setClocks() {
        RealTime realTime = run.realTime();
        if (realTime != null) {
            realTime.await(context.clock().nowNanos());
        }
        program()
                .setClocks(
                        context.clock().nowNanos() + aheadNanos,
                        context.clock().wallNanos() + aheadNanos);
    }

    private Guest program() {
        return Objects.requireNonNull(program);
    }

    private void deliver(String from, JsonValue body, Outbox out) {
        received++;
        String line = new JsonObject()
                .put("src", from)
                .put("dest", context.self().name())
                .set("body", body)
                .line();
        if (logsMessages) {
            log(ProgramProtocol.RECEIVE, line, out);
        }
        program().tell(line);
    }

    /** Lets the program run until it waits, and sends its messages. */
    private void runUntilIdle(Outbox out) {
        routeOutput(program().untilQuiet(), out);
        for (int delivered = 0; !toSelf.isEmpty(); delivered++) {
            if (delivered == TO_SELF_AT_MOST) {
                throw new MisbehavedProgramException("the program sends itself messages without"
                        + " end; so far " + delivered + " at this moment");
            }
            Local message = toSelf.remove();
            deliver(message.from(), message.body(), out);
            routeOutput(program().untilQuiet(), out);
        }
        checkProcess();
        handshake.checkTime();
        scheduleWake(out);
    }

    private void checkProcess() {
        boolean checkDue = Long.bitCount(received) == 1 && received > lastChecked; // slow checks
        lastChecked = received;
        if ((checkDue || run.lacksClock) && run.realTime() == null && program().keepsTime()) {
            run.keepsTime(context.clock().nowNanos());
        }
        if (checkDue && program().isMute()) {
            throw new MisbehavedProgramException(
                    "the program has closed its standard output, and can send nothing more");
        }
        if (checkDue) {
            disk.checkLimit(() -> run.fileBytes(context.self()));
        }
    }

    private void scheduleWake(Outbox out) {
        long now = context.clock().nowNanos();
        long next = program().wakesAtNanos();
        next -= next == Long.MAX_VALUE ? 0 : aheadNanos;
        String partialLine = program().unfinished();
        if (next == Long.MAX_VALUE && run.realTime() == null && !partialLine.isEmpty()) {
            throw new MisbehavedProgramException(
                    "the program waits after half a line: " + WireValues.shown(partialLine)
                            + "\n  (expected a line break after each message, and a flush)");
        }
        if (run.realTime() != null) {
            next = Math.min(next, (now / RealTime.POLL_NANOS + 1) * RealTime.POLL_NANOS);
        }
        if (facts.hasRole() && !wake.traced() && run.realTime() == null) {
            out.cancelTimer(wake);
            wake = new Wake(true);
        } else if (next == wakesAtNanos) {
            return;
        }
        wakesAtNanos = next;
        if (next == Long.MAX_VALUE) {
            out.cancelTimer(wake);
        } else {
            out.setTimer(wake, Math.max(0, next - now));
        }
    }

    private void routeOutput(List<String> lines, Outbox out) {
        for (String line : program().errorLines()) {
            if (FactLine.is(line)) {
                facts.take(new FactLine(line), out);
            } else if (out.keepsLog()) {
                log(ProgramProtocol.STDERR, line, out);
            }
        }
        for (String line : lines) {
            if (!line.isBlank()) {
                routeOutput(line, out);
            }
        }
    }

    private void routeOutput(String line, Outbox out) {
        sentCount++;
        if (logsMessages) {
            log(ProgramProtocol.SEND, line, out);
        }
        String to;
        String source;
        RawObject body;
        String type;
        try {
            RawObject whole = RawObject.of(line);
            to = whole.text("dest");
            source = whole.text("src");
            body = RawObject.of(Objects.requireNonNullElse(whole.raw("body"), ""));
            type = body.text("type");
        } catch (RawObject.MalformedException e) {
            throw noMessage(line, String.valueOf(e.getMessage()));
        }
        if (to == null || type == null || type.isBlank()) {
            throw noMessage(
                    line,
                    to == null ? "'dest' is missing or no text" : "'type' is missing in 'body'");
        }
        String self = context.self().name();
        ProgramMessage message = new ProgramMessage(
                type,
                source == null || source.equals(self) ? null : source,
                body,
                run.evidence.clock(context.self()));
        NodeId node = nodes.get(to);
        if (to.equals(self)) {
            run.sentLocally(1);
            toSelf.add(new Local(self, body));
        } else if (node != null) {
            out.send(node, message);
        } else if (Services.NAMES.contains(to)) {
            if (context.settings().has(ProgramProtocol.SERVICES)
                    && !context.settings().flag(ProgramProtocol.SERVICES)) {
                throw new MisbehavedProgramException("the program sends '" + type + "' to " + to
                        + ", but this scenario has no services");
            }
            run.sentLocally(2);
            serve(to, body, out);
        } else if (to.equals(WireNames.STARTER)) {
            handshake.answered(message, line);
        } else if (to.equals(ProgramDisk.NAME) && run.lastOf(to) == null) {
            JsonObject answer = disk.serve(message, out);
            if (answer != null) {
                toSelf.add(new Local(to, answer));
            }
        } else {
            replies.answer(to, message, facts.applied(), out);
        }
    }

    private void log(String level, String line, Outbox out) {
        out.log(level, line);
        run.logged(new LogLine(
                context.clock().nowNanos(), context.self(), TraceEvent.NO_INPUT, level, line));
    }

    private static MisbehavedProgramException noMessage(String line, String why) {
        return new MisbehavedProgramException(
                "the program wrote a line that is no message: " + WireValues.shown(line) + "\n  ("
                        + (line.strip().startsWith("{") ? why + "; " : "")
                        + "what is not for other nodes belongs on standard error)");
    }

    private void serve(String service, RawObject request, Outbox out) {
        JsonObject answer =
                run.services.answer(service, context.self().name(), request, context.random());
        String id = request.raw("msg_id");
        if (id != null) {
            answer.set("in_reply_to", JsonValue.raw(id));
        }
        out.setTimer(
                new Served(++serviceAnswers, service, RawObject.of(answer)),
                context.settings().duration(ProgramProtocol.SERVICE_LATENCY));
    }

    @Override
    public ConsensusState consensus() {
        return facts;
    }

    @Override
    public NodeState state() {
        NodeState noted = facts.nodeState();
        if (noted != null) {
            return noted;
        }
        NodeState.Fields fields =
                new NodeState.Fields().put("received", received).put("sent", sentCount);
        return new NodeState("program", 0, false, fields.list(), List.of(), RoleKind.OTHER);
    }
}
