package dev.anachron.picture.view.summary;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.explain.Path;
import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
import dev.anachron.player.RecordingWindows;
import dev.anachron.report.messages.Arrow;
import dev.anachron.report.messages.MessageLog;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the messages that belong to an operation or a claim by following causes in the trace. An
 * input is the number of an event that a node handled, such as a delivery or a timer.
 */
final class MessageCauses {
    /** The most causes to follow back, since periodic timers make chains as long as the run. */
    private static final int MAX_CHAIN_STEPS = 16;

    private final FilmRecords records;
    private final Trace trace;
    final MessageLog log;

    /** By input, the operation that its handler answered or ended. */
    private final Map<Integer, Integer> operationByInput = new HashMap<>();

    /** Reads the trace once, for the messages that were sent until this moment. */
    MessageCauses(FilmRecords records, Trace trace, long untilNanos) {
        this.records = records;
        this.trace = trace;
        RecordingWindows shown = new RecordingWindows(records.film().windows());
        this.log = new MessageLog(
                trace,
                untilNanos,
                event -> event.atNanos() <= untilNanos && shown.contain(event.atNanos()),
                Comparator.comparingLong(Arrow::sentNanos));
        log.completions.forEach((operation, input) -> {
            operationByInput.put(input, operation);
            delivery(input)
                    .ifPresent(answer -> operationByInput.put(answer.sent().cause(), operation));
        });
        operationByInput.remove(TraceEvent.NO_INPUT);
    }

    /** The number of the party that sent a message. */
    int from(Arrow message) {
        return records.party(message.from());
    }

    int to(Arrow message) {
        return records.party(message.to());
    }

    /** When a message was handled or lost; the end of the run if it was neither. */
    long endedNanos(Arrow message) {
        return message.end() == null ? records.film().endNanos() : message.handledNanos();
    }

    Optional<Arrow> delivery(int input) {
        return Optional.ofNullable(log.handledAs(input));
    }

    /** The first of the messages that a claim counts as refused. */
    Optional<Arrow> firstRefused(Path.Refused refused) {
        return trace.reasons().stream()
                .filter(reason -> reason.atNanos() == refused.atNanos()
                        && refused.by().contains(reason.node()))
                .flatMap(reason -> delivery(reason.cause()).stream())
                .filter(message -> message.message().type().equals(refused.type()))
                .findFirst();
    }

    /** When a node next put an entry into its log; {@link SimTime#NEVER} if it did not. */
    long appendedNanos(NodeId node, Version entry, long sinceNanos) {
        for (Noted noted : trace.events().noted(Fact.Append.class)) {
            if (noted.atNanos() >= sinceNanos
                    && noted.node().equals(node)
                    && ((Fact.Append) noted.fact()).entry().equals(entry)) {
                return noted.atNanos();
            }
        }
        return SimTime.NEVER;
    }

    /** The operation that the handler of a fact answered. */
    Optional<DrawnOperation> operation(Noted noted) {
        return records.call(operationByInput.getOrDefault(noted.cause(), FilmRecords.NONE));
    }

    /** The message with which an operation ended. */
    Optional<Arrow> answer(DrawnOperation call) {
        return delivery(log.completions.getOrDefault(call.id(), TraceEvent.NO_INPUT));
    }

    /**
     * The results that the client of an operation got until it accepted one. A client of PBFT
     * compares several.
     */
    List<Arrow> results(DrawnOperation call) {
        return answer(call).stream()
                .flatMap(last -> log.sentBetween(call.invokedNanos(), call.returnedNanos())
                        .filter(arrow -> call.uses(arrow.sent().to())
                                && arrow.came()
                                && arrow.input() <= last.input()
                                && arrow.message() instanceof Response.Done done
                                && last.message() instanceof Response.Done accepted
                                && done.serial() == accepted.serial()))
                .toList();
    }

    /**
     * The messages that a client sent for an operation, without others, such as those of its
     * session.
     */
    List<Arrow> requests(DrawnOperation call) {
        List<Arrow> all = log.sentBetween(call.invokedNanos(), call.returnedNanos() - 1)
                .filter(arrow -> call.uses(arrow.sent().from()))
                .toList();
        List<Arrow> own = all.stream()
                .filter(arrow -> arrow.message() instanceof Request request
                        && request.command().equals(call.command()))
                .toList();
        return own.isEmpty() ? all : own;
    }

    /** The chain of messages that led to the end of an operation, the last one first. */
    List<Arrow> chain(DrawnOperation call) {
        List<Arrow> chain = new ArrayList<>();
        int input = log.completions.getOrDefault(call.id(), TraceEvent.NO_INPUT);
        for (int step = 0; step < MAX_CHAIN_STEPS; step++) {
            Arrow message = log.handledAs(input);
            if (message == null) {
                input = log.timerCause(input);
            } else if (message.sentNanos() >= call.invokedNanos() && concerns(message, call)) {
                chain.add(message);
                input = message.sent().cause();
            } else {
                break;
            }
        }
        return chain;
    }

    /**
     * The request that led to the answer. If that waited for a batch, only the attempt that the
     * answer names shows it.
     */
    Optional<Arrow> lastAttempt(DrawnOperation call) {
        return answer(call)
                .flatMap(answer -> requests(call).stream()
                        .filter(arrow -> arrow.came()
                                && arrow.message() instanceof Request request
                                && answer.message() instanceof Response response
                                && request.serial() == response.serial()
                                && request.attempt() == response.attempt())
                        .findFirst())
                .or(() -> chain(call).stream()
                        .filter(arrow -> call.uses(arrow.sent().from()))
                        .findFirst());
    }

    /**
     * The messages that led to the end of an operation, and those that its requests led to until
     * then.
     */
    List<Arrow> belongingTo(DrawnOperation call) {
        long untilNanos = answer(call).map(Arrow::sentNanos).orElse(call.returnedNanos());
        List<Arrow> effects = new ArrayList<>(requests(call));
        Set<List<Object>> kinds = new HashSet<>();
        for (int i = 0; i < effects.size(); i++) {
            for (Arrow next : log.causedBy(effects.get(i).input())) {
                if (next.sentNanos() < untilNanos
                        && concerns(next, call)
                        && kinds.add(
                                List.of(next.from(), next.to(), next.message().type()))) {
                    effects.add(next);
                }
            }
        }
        effects.removeIf(arrow -> (call.ok() || isBetweenNodes(arrow))
                && !arrow.lost()
                && endedNanos(arrow) > untilNanos);
        return Stream.of(rounds(chain(call), untilNanos), results(call), effects)
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /**
     * The message that a node handled, and if that is a reply, the node's question to all and the
     * replies until then.
     */
    List<Arrow> roundBefore(int input) {
        Arrow last = log.handledAs(input);
        if (last == null) {
            return List.of();
        }
        return delivery(last.sent().cause())
                .filter(question -> question.from().equals(last.to()))
                .map(question -> rounds(List.of(last, question), last.handledNanos()))
                .orElse(List.of(last));
    }

    /**
     * A cause names only the reply that completed a quorum. This adds the rest of each broadcast,
     * with its replies.
     */
    private List<Arrow> rounds(List<Arrow> chain, long untilNanos) {
        Set<Arrow> all = new LinkedHashSet<>(chain);
        for (Arrow link : chain) {
            for (Arrow other : log.causedBy(link.sent().cause())) {
                if (isBetweenNodes(other)
                        && other.message().type().equals(link.message().type())
                        && (other.lost() || endedNanos(other) <= untilNanos)) {
                    all.add(other);
                    log.causedBy(other.input()).stream()
                            .filter(reply -> reply.to().equals(other.from())
                                    && reply.came()
                                    && reply.handledNanos() <= untilNanos)
                            .forEach(all::add);
                }
            }
        }
        return List.copyOf(all);
    }

    private boolean concerns(Arrow message, DrawnOperation call) {
        return call.uses(message.sent().from())
                || call.uses(message.sent().to())
                || isBetweenNodes(message);
    }

    boolean isBetweenNodes(Arrow message) {
        return !records.isClient(from(message)) && !records.isClient(to(message));
    }
}
