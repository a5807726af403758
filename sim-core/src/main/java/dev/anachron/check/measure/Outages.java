package dev.anachron.check.measure;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.history.Operation;
import dev.anachron.trace.Span;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The times in which clients got no answer, or would have got none: those that {@linkplain ClientOutages their operations show},
 * and those in which no node was up. Every number, chart and story about availability comes from these.
 */
public final class Outages {
    /** Sentences mention a wait from this length on. */
    static final long NOTABLE_NANOS = SimTime.millis(500);

    private static final Question<Outages> QUESTION =
            run -> new Outages(run.parts(), Dossier::byClient);

    private final Map<NodeId, List<Interval>> byClient = new LinkedHashMap<>();
    private final Map<NodeId, List<Interval>> estimated = new LinkedHashMap<>();

    /** The outages of shards, as far as some of their operations show them. */
    Outages(List<Dossier> parts, Function<Dossier, Map<NodeId, List<Operation>>> operations) {
        parts.forEach(part -> add(operations.apply(part), part));
    }

    public static Outages of(Dossier run) {
        return run.answer(QUESTION);
    }

    /** The outages of each client that sent an operation. Those of different shards may overlap. */
    public Map<NodeId, List<Interval>> byClient() {
        return Collections.unmodifiableMap(byClient);
    }

    /** The times that count against a client's availability. They may overlap. */
    List<Interval> unavailable(NodeId client) {
        return Stream.of(byClient, estimated)
                .flatMap(times -> times.getOrDefault(client, List.of()).stream())
                .toList();
    }

    private void add(Map<NodeId, List<Operation>> asked, Dossier part) {
        List<Interval> down = part.timeline().timesWithout(part.shard().nodes(), part.endNanos());
        // A client with a single operation is idle, and must not shorten the outages of others.
        boolean works = part.clientsOnly()
                || asked.values().stream()
                        .anyMatch(own -> own.size() > 1 && own.stream().anyMatch(Operation::ok));
        asked.forEach((client, operations) -> {
            ClientOutages found = new ClientOutages(client, operations, down, part);
            List<Interval> own = new ArrayList<>(down);
            own.addAll(found.outages);
            if (!works && operations.stream().noneMatch(Operation::ok)) {
                own.addAll(withoutAnyAnswer(operations.get(0), part));
            }
            byClient.computeIfAbsent(client, unused -> new ArrayList<>())
                    .addAll(Interval.union(own));
            estimated.computeIfAbsent(client, unused -> new ArrayList<>()).addAll(found.estimated);
        });
    }

    /** A store that never answers, and fails before any fault, was never available. */
    private static List<Interval> withoutAnyAnswer(Operation first, Dossier part) {
        long missedNanos = Math.min(
                first.returnedNanos(), SimTime.plus(first.invokedNanos(), Deadline.nanos(part)));
        return Deadline.isMissed(first, part)
                        && part.timeline().faults().stream()
                                .allMatch(fault -> fault.fromNanos() > missedNanos)
                ? List.of(new Interval(0, part.endNanos()))
                : List.of();
    }

    /** The longest time without any request in which an outage could hide, if it is long enough to doubt the numbers. */
    public static Optional<Interval> unobserved(Dossier run) {
        List<Interval> seen =
                new ArrayList<>(run.timeline().timesWithout(run.shard().nodes(), run.endNanos()));
        run.history()
                .operations()
                .forEach(one -> seen.add(new Interval(
                        one.invokedNanos(), Math.min(one.returnedNanos(), run.endNanos()))));
        seen.add(new Interval(run.endNanos(), run.endNanos()));
        long troubleNanos = LongStream.concat(
                        run.timeline().faults().stream().mapToLong(Span::fromNanos),
                        of(run).byClient.values().stream()
                                .flatMap(List::stream)
                                .mapToLong(Interval::fromNanos))
                .min()
                .orElse(SimTime.NEVER);
        Interval doubtful = new Interval(troubleNanos, SimTime.NEVER)
                .within(run.load().measuring().window());
        Interval longest = new Interval(0, 0);
        long sinceNanos = 0;
        for (Interval time : Interval.union(seen)) {
            Interval pause = new Interval(sinceNanos, time.fromNanos()).within(doubtful);
            longest = pause.nanos() > longest.nanos() ? pause : longest;
            sinceNanos = time.toNanos();
        }
        return Optional.of(longest).filter(pause -> pause.nanos() > ClientOutages.PAUSE_NANOS);
    }
}
