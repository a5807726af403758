package dev.anachron.run.replay;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.engine.Run;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.SessionMessage.Connect;
import dev.anachron.spi.SessionMessage.Connected;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.Storm;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the corrections of Anachron that explain why a stored run differs from a new one. */
final class Corrections {
    private Corrections() {}

    /**
     * A sentence for each.
     *
     * @param parting the first difference; empty if the stored trace cannot be read
     */
    static List<String> of(Run now, Optional<TraceDivergence> parting) {
        Stream<List<String>> located = parting.stream()
                .flatMap(at -> Stream.of(
                        duplicates(now, at.atNanos()),
                        redirects(now, at),
                        lostChanges(now, at.atNanos()),
                        lateConnects(now, at.atNanos()),
                        secondNodes(now, at.atNanos())));
        return Stream.concat(Stream.of(storms(now), restarts(now, parting)), located)
                .flatMap(List::stream)
                .toList();
    }

    private static List<String> storms(Run now) {
        Storm storm = now.trace().aftermath().storm();
        return storm != null && storm.stoppedRun()
                ? List.of(
                        "a storm of messages or timers now stops its run; in earlier releases it went on")
                : List.of();
    }

    private static List<String> duplicates(Run now, long atNanos) {
        boolean duplicated = hasDuplicates(now);
        return now.history().operations().stream()
                .filter(one -> duplicated && one.outcome() == Outcome.INFO && !one.isRead())
                .filter(one -> atNanos == one.returnedNanos())
                .limit(1)
                .map(
                        one -> one.text()
                                + " now has an unknown outcome, since a duplicate of its request may take effect; earlier releases took it for failed")
                .toList();
    }

    private static boolean hasDuplicates(Run run) {
        return run.faults().stream()
                .anyMatch(fault -> fault.type() == FaultType.DUPLICATION && fault.hadEffect());
    }

    private static List<String> lostChanges(Run now, long atNanos) {
        if (!hasDuplicates(now)) {
            return List.of();
        }
        return now.trace()
                .of(Sent.class)
                .filter(sent -> sent.atNanos() == atNanos && sent.message() instanceof Connect)
                .limit(1)
                .map(
                        sent -> sent.from()
                                + " now notices that the news of a change was lost; in earlier releases a duplicate hid that")
                .toList();
    }

    /** A server got a request to connect that was no newer than an earlier one, or a client the answer to such a request. */
    private static List<String> lateConnects(Run now, long atNanos) {
        Map<String, Long> latest = new HashMap<>();
        Set<List<Object>> received = new HashSet<>();
        for (TraceEvent event : now.trace().events()) {
            if (event.atNanos() > atNanos) {
                break;
            }
            if (event instanceof Sent sent && sent.message() instanceof Connect connect) {
                latest.put(connect.session(), connect.connection());
            } else if (event instanceof Delivered got && isLate(got, latest, received)) {
                return List.of(
                        "a late request to connect, as between " + got.from() + " and "
                                + got.to() + " at " + SimTime.moment(got.atNanos())
                                + ", no longer replaces a newer connection; in earlier releases it could lose watches or show an older state");
            }
        }
        return List.of();
    }

    /** A client deletes a node while it still waits for the lock. */
    private static List<String> secondNodes(Run now, long atNanos) {
        return now.trace()
                .of(Sent.class)
                .filter(sent -> sent.atNanos() == atNanos
                        && sent.message() instanceof Request request
                        && request.command() instanceof ZnodeRequest asked
                        && asked.verb() == ZnodeRequest.Verb.DELETE)
                .filter(sent -> now.history().operations().stream()
                        .anyMatch(one -> one.client().equals(sent.from())
                                && one.command() instanceof Command.Acquire
                                && one.invokedNanos() < atNanos
                                && !(one.ok() && one.returnedNanos() <= atNanos)))
                .limit(1)
                .map(
                        sent -> sent.from()
                                + " now deletes a second node of its own; in earlier releases it waited for that node")
                .toList();
    }

    private static boolean isLate(
            Delivered got, Map<String, Long> latest, Set<List<Object>> received) {
        if (got.message() instanceof Connect connect) {
            return !received.add(List.of(got.to(), connect))
                    || isOld(connect.session(), connect.connection(), latest);
        }
        return got.message() instanceof Connected answer
                && isOld(answer.session(), answer.connection(), latest);
    }

    private static boolean isOld(String session, long connection, Map<String, Long> latest) {
        return connection != 0 && connection < latest.getOrDefault(session, 0L);
    }

    private static List<String> redirects(Run now, TraceDivergence parting) {
        long atNanos = parting.atNanos();
        boolean bothRedirect = Stream.of(parting.first(), parting.second())
                .allMatch(lines -> !lines.isEmpty() && lines.get(0).atNanos() == atNanos);
        return now.trace()
                .of(Sent.class)
                .filter(sent -> bothRedirect && sent.atNanos() == atNanos)
                .filter(sent -> sent.message() instanceof Response.Redirect redirect
                        && redirect.leader() == null)
                .limit(1)
                .map(sent ->
                        "a removed Raft server now forgets a silent leader; in earlier releases "
                                + sent.from() + " would have sent clients there for ever")
                .toList();
    }

    private static List<String> restarts(Run now, Optional<TraceDivergence> parting) {
        return now.faults().stream()
                .filter(fault ->
                        fault.type() == FaultType.RESTART && fault.effects().containsKey("crashes"))
                .filter(fault -> parting.isEmpty() || parting.get().atNanos() == fault.atNanos())
                .limit(1)
                .map(
                        fault -> fault.strike()
                                + " now restarts running nodes, too; earlier releases started only crashed ones")
                .toList();
    }
}
