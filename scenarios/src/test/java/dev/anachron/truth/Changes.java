package dev.anachron.truth;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.TraceEvent;
import dev.anachron.truth.Contents.Copy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The operations that may have changed something, and when the store worked on each. */
final class Changes {
    private record RequestId(NodeId client, long serial) {}

    private final List<Operation> all;
    private final Map<Command, Operation> byCommand = new HashMap<>();
    private final Map<Integer, RequestId> ids = new HashMap<>();
    private final Map<RequestId, Long> arrivals = new HashMap<>();
    private final Map<RequestId, Long> answers = new HashMap<>();

    Changes(Run run) {
        Map<NodeId, Long> serials = new HashMap<>();
        for (Operation operation : run.history().operations()) {
            NodeId client = operation.client();
            ids.put(operation.id(), new RequestId(client, serials.merge(client, 1L, Long::sum)));
        }
        all = run.history().operations().stream().filter(Operation::mayChange).toList();
        all.forEach(change -> byCommand.putIfAbsent(change.command(), change));
        for (TraceEvent event : run.trace().events()) {
            if (event instanceof TraceEvent.Delivered arrived
                    && arrived.message() instanceof Request request) {
                arrivals.put(new RequestId(request.client(), request.serial()), event.atNanos());
            } else if (event instanceof TraceEvent.Sent sent
                    && sent.message() instanceof Response.Done done) {
                answers.put(new RequestId(sent.to(), done.serial()), event.atNanos());
            }
        }
    }

    List<Operation> all() {
        return all;
    }

    Stream<Operation> acknowledged() {
        return all.stream().filter(Operation::ok);
    }

    /** The change with this command. Values and items are unique. */
    Optional<Operation> of(Command command) {
        return Optional.ofNullable(byCommand.get(command));
    }

    long arrivedNanos(Operation change) {
        return arrivals.getOrDefault(id(change), SimTime.NEVER);
    }

    long answeredNanos(Operation change) {
        return answers.getOrDefault(id(change), SimTime.NEVER);
    }

    boolean isIn(List<Contents.Entry> log, Operation change) {
        RequestId id = id(change);
        return log.stream()
                .anyMatch(entry ->
                        entry.serial() == id.serial() && id.client().equals(entry.client()));
    }

    /**
     * A later write rightly replaces an earlier one. Of two overlapping ones, the greater version
     * does.
     */
    boolean replaces(Copy copy, Operation write) {
        Operation other =
                of(new Command.Write(write.command().key(), copy.value())).orElseThrow();
        return precedes(write, other)
                || (!precedes(other, write) && copy.version().compareTo(write.version()) > 0);
    }

    private boolean precedes(Operation first, Operation second) {
        return answeredNanos(first) < second.invokedNanos();
    }

    private RequestId id(Operation operation) {
        return Objects.requireNonNull(ids.get(operation.id()));
    }
}
