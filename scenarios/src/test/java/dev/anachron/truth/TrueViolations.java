package dev.anachron.truth;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import dev.anachron.truth.Contents.Copies;
import dev.anachron.truth.Contents.Copy;
import dev.anachron.truth.Contents.Entry;
import dev.anachron.truth.Contents.Log;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks in the nodes' contents for what a violation of each of four rules claims. */
final class TrueViolations {
    private final NodeStates states;
    private final Changes changes;

    TrueViolations(NodeStates states) {
        this.states = states;
        this.changes = new Changes(states.run);
    }

    /**
     * Whether nodes hold different data of an object a second after its last change and the last
     * fault.
     */
    boolean diverge(String key) {
        long lastChangeNanos = changes.all().stream()
                .filter(change -> change.command().key().equals(key))
                .mapToLong(Operation::returnedNanos)
                .max()
                .orElseThrow();
        long lastFaultNanos = states.run.history().circumstances().lastFaultNanos();
        long nanos = Math.max(lastChangeNanos, lastFaultNanos) + SimTime.SECOND;
        return states.at(nanos).map(node -> data(node, key)).distinct().count() > 1;
    }

    private static Object data(Contents node, String key) {
        return switch (node) {
            case Copies copies -> copies.of(key).stream().map(Copy::value).toList();
            case Log log -> log.appliedEntries();
        };
    }

    /** Whether two different entries were ever applied at the same index. */
    boolean applyDifferentEntries() {
        Map<Integer, Entry> first = new HashMap<>();
        return logs().map(Log::appliedEntries).anyMatch(applied -> {
            for (int index = 0; index < applied.size(); index++) {
                Entry entry = applied.get(index);
                if (!entry.equals(
                        Objects.requireNonNullElse(first.putIfAbsent(index, entry), entry))) {
                    return true;
                }
            }
            return false;
        });
    }

    /** Whether a node became primary without an entry that was applied in an earlier epoch. */
    boolean electIncompleteLeader() {
        Map<Entry, Long> appliedIn = new HashMap<>();
        logs().forEach(log -> log.appliedEntries()
                .forEach(entry -> appliedIn.merge(entry, log.epoch(), Math::min)));
        return logs().filter(Log::leads).anyMatch(leader -> {
            Set<Entry> held = Set.copyOf(leader.entries());
            return appliedIn.entrySet().stream()
                    .anyMatch(applied -> applied.getValue() < leader.epoch()
                            && !held.contains(applied.getKey()));
        });
    }

    private Stream<Log> logs() {
        return states.byNode().stream()
                .flatMap(ofNode -> ofNode.values().stream())
                .map(Log.class::cast);
    }

    /**
     * Whether the store put two writes of a client into the wrong order, or a client saw a write
     * and later got an answer from data without an earlier write of the same writer.
     */
    boolean breakTheOrderOfAWriter() {
        Map<Object, List<Operation>> seenByClient = new HashMap<>();
        for (Operation read : states.run.history().operations()) {
            if (read.isRead() && read.ok()) {
                List<Operation> seen =
                        seenByClient.computeIfAbsent(read.client(), _ -> new ArrayList<>());
                seen.addAll(sources(read));
                if (earlierWrites(seen, read).anyMatch(write -> lacks(read, write))) {
                    return true;
                }
            }
        }
        return changes.acknowledged().anyMatch(this::isOrderedBeforeAnEarlierWrite);
    }

    private List<Operation> sources(Operation read) {
        return values(read).stream()
                .flatMap(value ->
                        changes.of(new Command.Write(read.command().key(), value)).stream())
                .toList();
    }

    private static List<Value> values(Operation read) {
        return read.value() instanceof Value.Siblings siblings
                ? siblings.values()
                : List.of(read.value());
    }

    private Stream<Operation> earlierWrites(List<Operation> seen, Operation read) {
        Map<Object, Integer> latest = seen.stream()
                .collect(Collectors.toMap(Operation::client, Operation::id, Math::max));
        return changes.all().stream()
                .filter(write -> write.command().key().equals(read.command().key())
                        && write.id() < latest.getOrDefault(write.client(), -1)
                        && write.ok());
    }

    /** Whether the data that answered a read had neither this write nor one that replaced it. */
    private boolean lacks(Operation read, Operation write) {
        Contents node =
                states.at(Objects.requireNonNull(read.servedBy()), changes.answeredNanos(read));
        return switch (node) {
            case Log log -> !changes.isIn(log.appliedEntries(), write);
            case Copies _ ->
                sources(read).stream()
                        .noneMatch(source -> source.equals(write)
                                || changes.replaces(
                                        new Copy(written(source), source.version(), false), write));
        };
    }

    private static Value written(Operation write) {
        return ((Command.Write) write.command()).value();
    }

    private boolean isOrderedBeforeAnEarlierWrite(Operation write) {
        return changes.acknowledged()
                .anyMatch(earlier -> earlier.client().equals(write.client())
                        && earlier.id() < write.id()
                        && earlier.command().key().equals(write.command().key())
                        && earlier.version().compareTo(write.version()) > 0);
    }
}
