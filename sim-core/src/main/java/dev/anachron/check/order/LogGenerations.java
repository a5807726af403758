package dev.anachron.check.order;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Tells apart the versions of an object before and after its log lost entries. A new generation
 * begins if a change gets a version that its epoch or its node had reached before the change began.
 * A deposed leader begins none, since its own log only grows.
 */
final class LogGenerations {
    private record Entry(Version version, int generation) {}

    private final Map<Value, List<Operation>> writers = new LinkedHashMap<>();
    private final Map<Integer, Entry> byOperation = new LinkedHashMap<>();
    private final Map<Version, Integer> lastUse = new LinkedHashMap<>();
    private final Map<Long, Progress> epochs = new LinkedHashMap<>();
    private final Map<NodeId, Progress> nodes = new LinkedHashMap<>();
    private final long lastFaultNanos;
    private int generation;

    /** The greatest version that clients knew at each time. */
    private static final class Progress {
        private final NavigableMap<Long, Version> known = new TreeMap<>();
        private Version greatest = Version.NONE;

        void add(Operation answer) {
            greatest = greatest.max(answer.version());
            known.put(answer.returnedNanos(), greatest);
        }

        boolean reached(Version version, long atNanos) {
            Map.Entry<Long, Version> then = known.floorEntry(atNanos);
            return then != null
                    && (version.equals(then.getValue()) || version.precedes(then.getValue()));
        }
    }

    private LogGenerations(long lastFaultNanos) {
        this.lastFaultNanos = lastFaultNanos;
    }

    /**
     * By the number of an operation, a version that is ordered only within its generation, like those
     * of diverged logs. Objects whose log never went back are left out.
     */
    static Map<Integer, Version> separate(History history) {
        Map<Integer, Version> separated = new LinkedHashMap<>();
        long lastFaultNanos = history.circumstances().lastFaultNanos();
        if (lastFaultNanos != Long.MIN_VALUE && mayGoBack(history)) {
            for (History object : history.byKey().values()) {
                new LogGenerations(lastFaultNanos).renumber(object.operations(), separated);
            }
        }
        return separated;
    }

    /** Saves the work for most runs, whose changes are acknowledged with growing positions. */
    private static boolean mayGoBack(History history) {
        Map<String, List<Operation>> logs = new LinkedHashMap<>();
        for (Operation change : history.operations()) {
            if (changes(change) && !change.ok()) {
                return true;
            } else if (changes(change) && hasVersion(change)) {
                List<Operation> log =
                        logs.computeIfAbsent(change.command().key(), _ -> new ArrayList<>());
                int at = log.size();
                while (at > 0 && log.get(at - 1).version().compareTo(change.version()) >= 0) {
                    at--;
                    if (log.get(at).returnedNanos() <= change.invokedNanos()) {
                        return true;
                    }
                }
                log.add(at, change);
            }
        }
        return false;
    }

    private static boolean changes(Operation operation) {
        return !operation.command().readsOnly()
                && !operation.command().locks()
                && operation.outcome() != Outcome.FAIL
                && !operation.value().equals(Value.of(false));
    }

    private static boolean hasVersion(Operation operation) {
        return operation.ok() && !operation.version().equals(Version.NONE);
    }

    private void renumber(List<Operation> operations, Map<Integer, Version> separated) {
        for (Operation operation : operations) {
            Value written = changes(operation) ? Effect.of(operation) : null;
            if (written != null) {
                writers.computeIfAbsent(written, _ -> new ArrayList<>(1)).add(operation);
            }
        }
        List<Operation> answers = operations.stream()
                .filter(LogGenerations::hasVersion)
                .sorted(Comparator.comparingLong(Operation::returnedNanos))
                .toList();
        int[] generations = new int[answers.size()];
        long step = 0;
        for (int i = 0; i < generations.length; i++) {
            Version version = answers.get(i).version();
            generations[i] = generationOf(answers.get(i));
            step = Math.max(step, Math.max(version.epoch(), version.position()) + 1);
        }
        for (int i = 0; generation > 0 && i < generations.length; i++) {
            Version version = answers.get(i).version();
            separated.put(
                    answers.get(i).id(),
                    new Version(
                            version.epoch() + step * generations[i],
                            version.position() + step * (generation - generations[i])));
        }
    }

    /** A read belongs to the change that it shows, since a backup may still serve the old log. */
    private int generationOf(Operation answer) {
        if (changes(answer)) {
            return place(answer, answer);
        }
        List<Operation> sources = writers.getOrDefault(answer.value(), List.of());
        if (answer.isRead()
                && sources.size() == 1
                && sources.getFirst().invokedNanos() <= answer.returnedNanos()
                && !answer.value().equals(Value.NIL)) {
            Entry entry = byOperation.get(sources.getFirst().id());
            if (entry == null || entry.version().equals(answer.version())) {
                return place(sources.getFirst(), answer);
            }
        }
        // Only reads show the version of a change that had no answer.
        if (answer.isRead()
                && !lastUse.containsKey(answer.version())
                && answer.invokedNanos() <= lastFaultNanos) {
            ofEpoch(answer).add(answer);
            ofNode(answer).add(answer);
        }
        return lastUse.getOrDefault(answer.version(), generation);
    }

    private int place(Operation change, Operation answer) {
        Version version = answer.version();
        Entry entry = byOperation.get(change.id());
        if (entry != null && entry.version().equals(version)) {
            return entry.generation();
        }
        if (ofEpoch(answer).reached(version, change.invokedNanos())
                || ofNode(answer).reached(version, change.invokedNanos())) {
            generation++;
            epochs.clear();
            nodes.clear();
        }
        // Without a later fault nothing was lost, so a smaller version shows a wrong order.
        if (change.invokedNanos() <= lastFaultNanos) {
            ofEpoch(answer).add(answer);
            ofNode(answer).add(answer);
        }
        byOperation.put(change.id(), new Entry(version, generation));
        lastUse.put(version, generation);
        return generation;
    }

    private Progress ofEpoch(Operation answer) {
        return epochs.computeIfAbsent(answer.version().epoch(), _ -> new Progress());
    }

    private Progress ofNode(Operation answer) {
        NodeId node = answer.servedBy();
        return node == null ? new Progress() : nodes.computeIfAbsent(node, _ -> new Progress());
    }
}
