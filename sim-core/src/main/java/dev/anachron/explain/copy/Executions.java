package dev.anachron.explain.copy;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.explain.evidence.Contents;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.trace.CausalGraph;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Invoked;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the requests for one object that took effect more than once, for the story of a retry. A
 * request did so if it got several versions, according to the nodes' facts or, if nodes record
 * none, to their answers.
 */
final class Executions {

    /** A node gave a request a version. */
    record Execution(TraceEvent event, NodeId node, Version version) {}

    /** One operation, with all that its client sent for it. */
    static final class Attempts {
        final int operation;
        final List<Sent> requests = new ArrayList<>();
        final List<Sent> answers = new ArrayList<>();
        final List<Delivered> arrivals = new ArrayList<>();
        final List<Execution> executions = new ArrayList<>();

        Attempts(int operation) {
            this.operation = operation;
        }
    }

    private final String key;
    private final NodeId server;
    private final boolean onlyAnswers;
    private final Map<NodeId, Integer> operationByClient = new TreeMap<>();
    private final Map<List<Object>, Attempts> bySerial = CausalGraph.recent();

    /** By node, client and command, the request that arrived last. */
    private final Map<List<Object>, Attempts> lastArrived = CausalGraph.recent();

    /** By version, the request that a node answered with it. */
    private final Map<Version, Attempts> byVersion = CausalGraph.recent();

    /** By request, the log entries in which the server executed it. */
    private final Map<Object, SortedMap<Version, Noted>> appliedEntries = CausalGraph.recent();

    Executions(String key, NodeId server, long untilNanos, Trace trace) {
        this.key = key;
        this.server = server;
        this.onlyAnswers = !trace.events().hasNoted(Fact.Apply.class)
                && !trace.events().hasNoted(Fact.Written.class);
        trace.events().stream()
                .takeWhile(event -> event.atNanos() <= untilNanos)
                .forEach(this::take);
        appliedEntries.values().stream()
                .filter(entries -> entries.size() > 1)
                .forEach(this::assign);
    }

    /** The requests with several executions, in the order in which they began. */
    List<Attempts> repeated() {
        return bySerial.values().stream()
                .filter(attempts -> attempts.executions.size() > 1)
                .toList();
    }

    private void take(TraceEvent event) {
        switch (event) {
            case Invoked invoked -> operationByClient.put(invoked.client(), invoked.operation());
            case Sent sent -> takeSent(sent);
            case Delivered got
            when got.message() instanceof Request request -> {
                Attempts attempts =
                        bySerial.get(List.<Object>of(request.client(), request.serial()));
                if (attempts != null) {
                    attempts.arrivals.add(got);
                    lastArrived.put(
                            List.of(got.to(), request.client(), request.command()), attempts);
                }
            }
            case Noted noted
            when noted.fact() instanceof Fact.Written written
                    && !written.command().conditional() -> {
                // A conditional command may get a version in each ballot, and still takes effect
                // only once.
                addExecution(
                        lastArrived.get(List.of(noted.node(), written.client(), written.command())),
                        new Execution(noted, noted.node(), written.version()));
            }
            case Noted noted
            when noted.fact() instanceof Fact.Apply apply
                    && noted.node().equals(server)
                    && apply.effective()
                    && changesObject(apply.command()) ->
                appliedEntries
                        .computeIfAbsent(Contents.request(apply), _ -> new TreeMap<>())
                        .putIfAbsent(apply.entry(), noted);
            default -> {}
        }
    }

    private void takeSent(Sent sent) {
        Integer operation = operationByClient.get(sent.from());
        NodeId client = sent.message() instanceof Routed routed ? routed.beyond() : sent.to();
        Message message =
                sent.message() instanceof Routed routed ? routed.response() : sent.message();
        if (message instanceof Request request
                && operation != null
                && changesObject(request.command())) {
            bySerial.computeIfAbsent(
                            List.of(request.client(), request.serial()),
                            _ -> new Attempts(operation))
                    .requests
                    .add(sent);
        } else if (message instanceof Response.Done done) {
            Attempts attempts = bySerial.get(List.<Object>of(client, done.serial()));
            if (attempts != null) {
                attempts.answers.add(sent);
                byVersion.put(done.version(), attempts);
                addExecution(
                        onlyAnswers ? attempts : null,
                        new Execution(sent, sent.from(), done.version()));
            }
        }
    }

    private boolean changesObject(@Nullable Command command) {
        return command != null && !command.readsOnly() && command.key().equals(key);
    }

    /**
     * Counts log entries with equal content as executions of one request, unless they were the
     * answers to different requests.
     */
    private void assign(SortedMap<Version, Noted> entries) {
        List<Attempts> requests = entries.keySet().stream()
                .flatMap(entry -> Stream.ofNullable(byVersion.get(entry)))
                .distinct()
                .toList();
        if (requests.size() == 1) {
            long beganNanos = requests.getFirst().requests.getFirst().atNanos();
            entries.forEach((entry, noted) -> addExecution(
                    noted.atNanos() >= beganNanos ? requests.getFirst() : null,
                    new Execution(noted, server, entry)));
        }
    }

    private static void addExecution(@Nullable Attempts request, Execution execution) {
        if (request != null
                && request.executions.stream()
                        .noneMatch(known -> known.version().equals(execution.version()))) {
            request.executions.add(execution);
        }
    }
}
