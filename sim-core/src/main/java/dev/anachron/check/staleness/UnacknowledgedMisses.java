package dev.anachron.check.staleness;

import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.observed.ObservedStaleness;
import dev.anachron.history.Operation;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The stale reads that missed only writes which were committed, but not yet acknowledged, when they
 * began.
 */
public final class UnacknowledgedMisses {
    private record Write(String key, Version version) {}

    private UnacknowledgedMisses() {}

    /**
     * Counts such reads among the measured ones. A read that the history alone shows to be stale is
     * not one of them.
     */
    public static long count(Dossier run) {
        Set<Integer> stale = new LinkedHashSet<>();
        Staleness.measured(run, "").stream()
                .filter(ReadStaleness::stale)
                .forEach(read -> stale.add(read.read().id()));
        return stale.isEmpty() || !Staleness.usesVersions(run)
                ? 0
                : run.parts().stream().mapToLong(part -> count(part, stale)).sum();
    }

    private static long count(Dossier part, Set<Integer> stale) {
        Set<Integer> evident = new LinkedHashSet<>();
        ObservedStaleness.of(part).stream()
                .filter(read -> read.missed() > 0)
                .forEach(read -> evident.add(read.read().id()));
        Map<Write, Long> acknowledgedNanos = new LinkedHashMap<>();
        for (Operation operation : part.history().operations()) {
            if (operation.ok() && !operation.command().readsOnly()) {
                acknowledgedNanos.merge(
                        new Write(operation.command().key(), operation.version()),
                        operation.returnedNanos(),
                        Math::min);
            }
        }
        CommitTimes times = CommitTimes.of(part);
        return part.history().operations().stream()
                .filter(read -> stale.contains(read.id()) && !evident.contains(read.id()))
                .filter(read -> noneAcknowledged(times.missed(read), read, acknowledgedNanos))
                .count();
    }

    private static boolean noneAcknowledged(
            List<Commit> missed, Operation read, Map<Write, Long> acknowledgedNanos) {
        return !missed.isEmpty()
                && missed.stream()
                        .map(commit -> new Write(commit.command().key(), commit.entry()))
                        .allMatch(write -> acknowledgedNanos.getOrDefault(write, Long.MAX_VALUE)
                                >= read.invokedNanos());
    }
}
