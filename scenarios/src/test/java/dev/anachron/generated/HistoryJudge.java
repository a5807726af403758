package dev.anachron.generated;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Invoked;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The history holds what the messages between clients and nodes said. */
final class HistoryJudge implements Judge {
    /** A client's operations are numbered from 1. Its connections may draw from one counter. */
    private record Name(NodeId client, long serial) {}

    /** The messages of one operation. */
    private static final class Exchange {
        final List<Request> requests = new ArrayList<>();
        final Set<Long> refused = new HashSet<>();
        final List<Value> answers = new ArrayList<>();
    }

    @Override
    public void judge(Result result, Findings findings) {
        if (result.setup()
                .cluster()
                .protocol()
                .keepsSessions(result.setup().cluster().settings())) {
            return; // an operation of a recipe consists of many requests
        }
        Map<Name, Operation> operations = named(result);
        Map<Name, Exchange> exchanges = exchanges(result, operations);
        exchanges.keySet().stream()
                .filter(name -> !operations.containsKey(name))
                .forEach(name -> findings.defect("history lacks an operation", name.toString()));
        operations.forEach((name, operation) -> {
            Exchange exchange = exchanges.getOrDefault(name, new Exchange());
            if (!operation.client().equals(operation.servedBy())
                    && !fits(operation, exchange, result)) {
                findings.defect(
                        "history differs from the messages",
                        operation.text() + ", told " + exchange.answers);
            }
        });
    }

    /**
     * One of several connections skips the numbers that the others drew, so the first request of an
     * operation tells its number.
     */
    private static Map<Name, Operation> named(Result result) {
        Set<NodeId> sharing = new HashSet<>();
        result.operations().stream()
                .map(Operation::client)
                .filter(client -> !client.equals(client.owner()))
                .forEach(client -> sharing.addAll(List.of(client, client.owner())));
        Map<NodeId, Integer> unsent = new HashMap<>();
        Map<Integer, Long> drawn = new HashMap<>();
        for (TraceEvent event : result.run().trace().events()) {
            if (event instanceof Invoked invoked && sharing.contains(invoked.client())) {
                unsent.put(invoked.client(), invoked.operation());
            } else if (event instanceof Sent sent
                    && sent.message() instanceof Request request
                    && unsent.containsKey(sent.from())) {
                drawn.put(unsent.remove(sent.from()), request.serial());
            }
        }
        Map<Name, Operation> operations = new HashMap<>();
        Map<NodeId, Long> serials = new HashMap<>();
        for (Operation one : result.operations()) {
            long next = serials.getOrDefault(one.client(), 0L) + 1;
            long serial = Math.max(next, drawn.getOrDefault(one.id(), next));
            serials.put(one.client(), serial);
            operations.put(new Name(one.client(), serial), one);
        }
        return operations;
    }

    private static Map<Name, Exchange> exchanges(Result result, Map<Name, Operation> operations) {
        Map<Name, Exchange> exchanges = new HashMap<>();
        for (TraceEvent event : result.run().trace().events()) {
            if (event instanceof Sent sent
                    && sent.message() instanceof Request request
                    && request.client().equals(sent.from())) {
                exchanges
                        .computeIfAbsent(
                                new Name(sent.from(), request.serial()), _ -> new Exchange())
                        .requests
                        .add(request);
            } else if (event instanceof Delivered delivered
                    && unwrapped(delivered.message()) instanceof Response response) {
                Name name = new Name(delivered.to(), response.serial());
                Operation operation = operations.get(name);
                Exchange exchange = exchanges.get(name);
                if (operation == null
                        || exchange == null
                        || delivered.atNanos() > operation.returnedNanos()) {
                    continue;
                }
                if (!(response instanceof Response.Done done)) {
                    exchange.refused.add(response.attempt());
                } else if (operation.ok() || delivered.atNanos() < operation.returnedNanos()) {
                    exchange.answers.add(done.value());
                }
            }
        }
        return exchanges;
    }

    private static Message unwrapped(Message message) {
        return message instanceof Routed routed ? routed.response() : message;
    }

    private static boolean fits(Operation operation, Exchange exchange, Result result) {
        if (!exchange.requests.stream()
                .allMatch(request -> request.command().equals(operation.command()))) {
            return false;
        }
        if (operation.ok()) {
            return exchange.answers.contains(operation.value());
        }
        var cluster = result.setup().cluster();
        boolean oneIsEnough = cluster.service(cluster.shards().all().get(0)).answers() == 1;
        boolean allRefused = exchange.requests.stream()
                .allMatch(request -> exchange.refused.contains(request.attempt()));
        return (exchange.answers.isEmpty() || !oneIsEnough)
                && (operation.outcome() == Outcome.INFO || allRefused);
    }
}
