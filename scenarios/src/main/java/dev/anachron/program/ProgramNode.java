package dev.anachron.program;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.codec.json.JsonValue;
import dev.anachron.guest.Guest;
import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.RoleKind;
import dev.anachron.spi.Timer;
import dev.anachron.trace.LogLine;
import dev.anachron.trace.TraceEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A node that is a process of the user's program. It receives one message at a time. Everything
 * that it writes until it waits again is its answer. Otherwise it runs only when virtual time
 * reaches the end of one of its waits.
 */
final class ProgramNode implements Node {
    private static final long SECOND_NANOS = 1_000_000_000L;

    /** Maelstrom gives nodes as long to answer {@code init}. */
    private static final long GREETS_WITHIN_NANOS = 10 * SECOND_NANOS;

    /** Such messages take no time, so that a program that answers each with another would never end. */
    private static final int TO_SELF_AT_MOST = 10_000;

    private static final Timer WAKE = new Wake();

    private final NodeContext context;
    private final ProgramRun run;
    private final MaelstromWorkload speech;
    private final boolean logsMessages;
    private final Map<String, NodeId> nodes = new HashMap<>();
    /** Messages of the node to itself, which do not use the network. */
    private final Deque<ProgramMessage> toSelf = new ArrayDeque<>();

    private @Nullable Guest program;
    private long wakesAtNanos = Long.MAX_VALUE;
    private long startedNanos;
    private boolean greeted;
    private long handled;
    private long lookedAt;
    private long written;
    private long served;

    /** A wait of the program ends. */
    private record Wake() implements Timer {
        @Override
        public boolean isTraced() {
            return false; // programs have many short waits that do nothing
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

    /** The reason of a refusal, in the program's words. */
    private record Reason(String words) implements Described {
        @Override
        public void describe(Description to) {
            to.value(words);
        }
    }

    ProgramNode(NodeContext context, ProgramRun run) {
        this.context = context;
        this.run = run;
        this.speech = MaelstromWorkload.of(context.settings().choice(ProgramProtocol.WORKLOAD));
        this.logsMessages = isOn(ProgramProtocol.LOG_MESSAGES);
        context.nodes().forEach(node -> nodes.put(node.name(), node));
    }

    private boolean isOn(String flag) {
        return context.settings().has(flag) && context.settings().flag(flag);
    }

    @Override
    public void start(Outbox out) {
        startedNanos = context.clock().nowNanos();
        program = run.start(context);
        setClocks();
        tell(
                WireNames.STARTER,
                MaelstromWorkload.body("init")
                        .put("msg_id", 1)
                        .put("node_id", context.self().name())
                        .set("node_ids", Topology.names(context.nodes())),
                out);
        act(program().untilQuiet(), out);
        if (speech == MaelstromWorkload.BROADCAST) {
            String names = context.settings().choice(ProgramProtocol.TOPOLOGY);
            tell(WireNames.STARTER, Topology.message(names, context.nodes()).put("msg_id", 2), out);
        }
        rest(out);
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        setClocks();
        if (message instanceof Request request) {
            JsonObject body = speech.ask(request.command(), run.names);
            if (body == null) {
                throw new MisbehavedProgramException("Maelstrom's workload '" + speech.text
                        + "' has no request for '" + request.command().text()
                        + "'; expected clients with workload: " + speech.example());
            }
            tell(run.asks(request), body.put("msg_id", request.serial()), out);
        } else if (message instanceof ProgramMessage written) {
            tell(written.source() == null ? from.name() : written.source(), written.body(), out);
        } else {
            return; // Maelstrom has no instructions of operators
        }
        rest(out);
    }

    @Override
    public void onTimer(Timer timer, Outbox out) {
        setClocks();
        if (timer instanceof Served answer) {
            tell(answer.service(), answer.body(), out);
        } else {
            wakesAtNanos = Long.MAX_VALUE;
            program().wake();
        }
        rest(out);
    }

    private void setClocks() {
        RealTime realTime = run.realTime();
        if (realTime != null) {
            realTime.await(context.clock().nowNanos());
        }
        program().setClocks(context.clock().nowNanos(), context.clock().wallNanos());
    }

    private Guest program() {
        return Objects.requireNonNull(program);
    }

    private void tell(String from, JsonValue body, Outbox out) {
        handled++;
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
    private void rest(Outbox out) {
        act(program().untilQuiet(), out);
        for (int told = 0; !toSelf.isEmpty(); told++) {
            if (told == TO_SELF_AT_MOST) {
                throw new MisbehavedProgramException("the program sends itself messages without"
                        + " end; so far " + told + " at this moment");
            }
            tell(context.self().name(), toSelf.remove().body(), out);
            act(program().untilQuiet(), out);
        }
        long now = context.clock().nowNanos();
        boolean looks = Long.bitCount(handled) == 1 && handled > lookedAt; // these checks are slow
        lookedAt = handled;
        if ((looks || run.lacksClock) && run.realTime() == null && program().keepsTime()) {
            run.keepsTime(now);
        }
        if (looks && program().isMute()) {
            throw new MisbehavedProgramException(
                    "the program has closed its standard output, and can send nothing more");
        }
        if (!greeted && now - startedNanos > GREETS_WITHIN_NANOS) {
            throw new MisbehavedProgramException("the program has not answered 'init' for "
                    + GREETS_WITHIN_NANOS / SECOND_NANOS + " s; does it flush its output?");
        }
        long next = program().wakesAtNanos();
        String half = program().unfinished();
        if (next == Long.MAX_VALUE && run.realTime() == null && !half.isEmpty()) {
            throw new MisbehavedProgramException(
                    "the program waits after half a line: " + WireValues.shown(half)
                            + "\n  (expected a line break after each message, and a flush)");
        }
        if (run.realTime() != null) {
            next = Math.min(next, (now / RealTime.POLL_NANOS + 1) * RealTime.POLL_NANOS);
        }
        if (next == wakesAtNanos) {
            return;
        }
        wakesAtNanos = next;
        if (next == Long.MAX_VALUE) {
            out.cancelTimer(WAKE);
        } else {
            out.setTimer(WAKE, Math.max(0, next - now));
        }
    }

    private void act(List<String> lines, Outbox out) {
        if (out.keepsLog()) {
            program().errorLines().forEach(line -> log(ProgramProtocol.STDERR, line, out));
        }
        for (String line : lines) {
            if (!line.isBlank()) {
                act(line, out);
            }
        }
    }

    private void act(String line, Outbox out) {
        written++;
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
        ProgramMessage written = new ProgramMessage(
                type, source == null || source.equals(self) ? null : source, body);
        NodeId node = nodes.get(to);
        if (to.equals(self)) {
            run.sentLocally(1);
            toSelf.add(written);
        } else if (node != null) {
            out.send(node, written);
        } else if (Services.NAMES.contains(to)) {
            run.sentLocally(2);
            serve(to, body, out);
        } else if (to.equals(WireNames.STARTER)) {
            greeted = true;
            if (type.equals("error") && isOn(ProgramProtocol.STRICT_START)) {
                throw new MisbehavedProgramException("the program refuses 'init' or 'topology': "
                        + WireValues.shown(line) + "\n  (expected 'init_ok' and 'topology_ok')");
            }
        } else {
            answer(to, written, out);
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
                        + why + "; what is not for other nodes belongs on standard error)");
    }

    private void serve(String service, RawObject request, Outbox out) {
        JsonObject answer =
                run.services.answer(service, context.self().name(), request, context.random());
        String id = request.raw("msg_id");
        if (id != null) {
            answer.set("in_reply_to", JsonValue.raw(id));
        }
        out.setTimer(
                new Served(++served, service, RawObject.of(answer)),
                context.settings().duration(ProgramProtocol.SERVICE_LATENCY));
    }

    private void answer(String client, ProgramMessage written, Outbox out) {
        Request request = run.lastOf(client);
        if (request == null) {
            throw new MisbehavedProgramException(
                    "the program sends '" + written.type() + "' to '" + client
                            + "'; expected a node, a client that has asked, or one of "
                            + String.join(", ", Services.NAMES));
        }
        Long id = written.body().number("in_reply_to");
        if (id == null) {
            throw new MisbehavedProgramException("the program sends '" + written.type() + "' to "
                    + client + " without a number in 'in_reply_to'; expected the 'msg_id' of the"
                    + " request, which was " + request.serial());
        }
        if (id != request.serial()) {
            return; // the client has given up this request
        }
        run.answered();
        MaelstromWorkload.End end = speech.end(request.command(), written.body(), run.names);
        if (end instanceof MaelstromWorkload.End.Done done) {
            out.reply(request, request.done(done.value(), Version.NONE, Version.NONE));
        } else if (end instanceof MaelstromWorkload.End.Refused refused) {
            out.reply(
                    request,
                    new Response.Refused(
                            request.serial(), request.attempt(), new Reason(refused.why())));
        }
    }

    @Override
    public NodeState state() {
        return new NodeState(
                "program",
                0,
                false,
                new NodeState.Fields()
                        .put("received", handled)
                        .put("sent", written)
                        .list(),
                List.of(),
                RoleKind.OTHER);
    }
}
