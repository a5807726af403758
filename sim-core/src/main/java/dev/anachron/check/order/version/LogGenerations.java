package dev.anachron.check.order.version;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Effect;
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
 * Renumbers the versions of an object whose log lost entries, so that checkers do not confuse a
 * reused version with the lost one. A new generation begins if a change gets a version that its
 * epoch or its node had reached before the change began. A deposed leader begins none, since its
 * own log only grows.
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
     * By the number of an operation, a version that is ordered only within its generation, like
     * those of diverged logs. Objects whose log never went back are left out.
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

    /**
     * Whether a log may have lost entries. Most runs acknowledge changes with growing positions,
     * and need no renumbering.
     */
    private static boolean mayGoBack(History history) {
        Map<String, List<Operation>> logs = new LinkedHashMap<>();
        for (Operation change : history.operations()) {
            if (isChange(change) && !change.ok()) {
                return true;
            } else if (isChange(change) && hasVersion(change)) {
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

    private static boolean isChange(Operation operation) {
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
            Value written = isChange(operation) ? Effect.of(operation) : null;
            if (written != null) {
                writers.computeIfAbsent(written, _ -> new ArrayList<>(1)).add(operation);
            }
        }
        List<Operation> answers = operations.stream()
                .filter(LogGenerations::hasVersion)
                .sorted(Comparator.comparingLong(Operation::returnedNanos))
                .toList();
        int[] generations = new int[answers.size()];
        long stride = 0;
        for (int i = 0; i < generations.length; i++) {
            Version version = answers.get(i).version();
            generations[i] = generationOf(answers.get(i));
            stride = Math.max(stride, Math.max(version.epoch(), version.position()) + 1);
        }
        for (int i = 0; generation > 0 && i < generations.length; i++) {
            Version version = answers.get(i).version();
            // Later generations get greater epochs but smaller positions, so neither precedes.
            separated.put(
                    answers.get(i).id(),
                    new Version(
                            version.epoch() + stride * generations[i],
                            version.position() + stride * (generation - generations[i])));
        }
    }

    /**
     * The generation of an answer. A read has that of the change that it shows, since a backup may
     * still serve the old log.
     */
    private int generationOf(Operation answer) {
        if (isChange(answer)) {
            return assignGeneration(answer, answer);
        }
        List<Operation> sources = writers.getOrDefault(answer.value(), List.of());
        if (answer.isRead()
                && sources.size() == 1
                && sources.getFirst().invokedNanos() <= answer.returnedNanos()
                && !answer.value().equals(Value.NIL)) {
            Entry entry = byOperation.get(sources.getFirst().id());
            if (entry == null || entry.version().equals(answer.version())) {
                return assignGeneration(sources.getFirst(), answer);
            }
        }
        // Only reads show the version of a change that had no answer.
        if (answer.isRead()
                && !lastUse.containsKey(answer.version())
                && answer.invokedNanos() <= lastFaultNanos) {
            epochProgress(answer).add(answer);
            nodeProgress(answer).add(answer);
        }
        return lastUse.getOrDefault(answer.version(), generation);
    }

    private int assignGeneration(Operation change, Operation answer) {
        Version version = answer.version();
        Entry entry = byOperation.get(change.id());
        if (entry != null && entry.version().equals(version)) {
            return entry.generation();
        }
        if (epochProgress(answer).reached(version, change.invokedNanos())
                || nodeProgress(answer).reached(version, change.invokedNanos())) {
            generation++;
            epochs.clear();
            nodes.clear();
        }
        // Without a later fault nothing was lost, so a smaller version shows a wrong order.
        if (change.invokedNanos() <= lastFaultNanos) {
            epochProgress(answer).add(answer);
            nodeProgress(answer).add(answer);
        }
        byOperation.put(change.id(), new Entry(version, generation));
        lastUse.put(version, generation);
        return generation;
    }

    private Progress epochProgress(Operation answer) {
        return epochs.computeIfAbsent(answer.version().epoch(), _ -> new Progress());
    }

    private Progress nodeProgress(Operation answer) {
        NodeId node = answer.servedBy();
        return node == null ? new Progress() : nodes.computeIfAbsent(node, _ -> new Progress());
    }
}
