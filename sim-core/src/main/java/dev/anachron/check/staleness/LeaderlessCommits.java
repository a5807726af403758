package dev.anachron.check.staleness;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The commits of a store without a leader. A write counts from when as many replicas had it as its
 * coordinator wanted.
 */
final class LeaderlessCommits extends CommitTimes {
    private final Map<String, ObjectCommits> byKey = new LinkedHashMap<>();

    /** The commits by version and command; filled only if a version was used twice. */
    private final Map<List<Object>, List<Commit>> commitsByCommand = new LinkedHashMap<>();

    /**
     * The first moment at which a version named two writes. From then on, some writes are unknown.
     */
    private final long firstReuseNanos;

    LeaderlessCommits(Dossier part) {
        WriteOrder order = WriteOrder.of(part);
        Map<String, List<WriteOrder.Write>> writes = new LinkedHashMap<>();
        for (WriteOrder.Write write : order.all()) {
            if (!wasRefused(write)) {
                writes.computeIfAbsent(write.command().key(), _ -> new ArrayList<>())
                        .add(write);
            }
        }
        for (History object : part.byObject()) {
            String key = object.operations().getFirst().command().key();
            List<WriteOrder.Write> ofObject = writes.getOrDefault(key, List.of());
            if (ofObject.stream().anyMatch(write -> write.what().past() != null)) {
                byKey.put(key, new KeptSiblings(part.kind(key), ofObject, order, object));
            } else if (!ofObject.isEmpty()) {
                ofObject.sort((stored, right) -> order.compare(stored.version(), right.version()));
                byKey.put(key, new NoLeader(part.kind(key), ofObject, order, object));
            }
        }
        if (!part.timeline().stops().isEmpty()) {
            for (Noted noted : part.trace().events().noted(Fact.Written.class)) {
                WriteOrder.Write first = order.find(((Fact.Written) noted.fact()).version());
                if (first != null && !first.what().equals(noted.fact())) {
                    reusedNanos.putIfAbsent(first.version(), noted.atNanos());
                }
            }
        }
        firstReuseNanos = reusedNanos.values().stream().min(Long::compare).orElse(SimTime.NEVER);
        if (firstReuseNanos != SimTime.NEVER) {
            findCommitsByCommand(part);
        }
    }

    private static boolean wasRefused(WriteOrder.Write write) {
        Value stored = write.what().value();
        return (write.command() instanceof Command.CompareAndSet swap
                        && !swap.value().equals(stored))
                || (write.command() instanceof Command.PutIfAbsent put
                        && !put.value().equals(stored));
    }

    /** A commit names only a version, and concerns the write that got this version last. */
    private void findCommitsByCommand(Dossier part) {
        Map<Version, Command> latest = new LinkedHashMap<>();
        part.trace().of(Noted.class).forEach(noted -> {
            if (noted.fact() instanceof Fact.Written written) {
                latest.put(written.version(), written.command());
            } else if (noted.fact() instanceof Fact.Acknowledged acknowledged) {
                Command command = latest.get(acknowledged.version());
                if (command != null) {
                    commitsByCommand
                            .computeIfAbsent(
                                    List.of(acknowledged.version(), command),
                                    _ -> new ArrayList<>(1))
                            .add(new Commit(acknowledged.version(), noted.atNanos(), command));
                }
            }
        });
    }

    @Override
    Missed lostWithDisk(Operation write) {
        return Missed.of(
                commitsByCommand
                        .getOrDefault(List.of(write.version(), write.command()), List.of())
                        .stream()
                        .filter(commit -> commit.atNanos() >= write.invokedNanos())
                        .limit(1)
                        .toList());
    }

    @Override
    @Nullable
    ObjectCommits object(Operation operation) {
        return byKey.get(operation.command().key());
    }

    @Override
    long confusedSinceNanos(Operation read, ObjectKind kind) {
        return kind.accumulates() ? firstReuseNanos : reusedNanos(read.version());
    }
}
