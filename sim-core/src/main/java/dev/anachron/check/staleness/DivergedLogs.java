package dev.anachron.check.staleness;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.invariant.BindingWrites;
import dev.anachron.history.Operation;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds the commits of one object that a read missed, if the logs of the nodes have diverged.
 * Within an epoch the log decides. Of two epochs, the write that was committed later is the newer
 * one.
 */
final class DivergedLogs extends ObjectCommits {
    /** The versions with which clients were told that their writes were done. */
    private static final Dossier.Question<Set<Version>> ACKNOWLEDGED =
            part -> BindingWrites.of(part).stream()
                    .map(Operation::version)
                    .collect(Collectors.toCollection(LinkedHashSet::new));

    private final NavigableSet<Long> restartsNanos = new TreeSet<>();
    private final List<Epoch> epochs = new ArrayList<>();

    /** The writes of one epoch, and those of them whose clients got the answer. */
    private record Epoch(long number, Entries all, Entries acknowledged) {}

    /**
     * Some writes of one log, by version. An answer may come before the commit, so their times need
     * not ascend.
     */
    private static final class Entries {
        private final List<Commit> commits;

        /** By index, the latest commit time up to there. */
        private final List<Long> latestNanos = new ArrayList<>();

        /** By index, the earliest commit time from there on. */
        private final List<Long> earliestNanos = new ArrayList<>();

        Entries(List<Commit> commits) {
            this.commits = commits;
            long latest = Long.MIN_VALUE;
            for (Commit commit : commits) {
                latest = Math.max(latest, commit.atNanos());
                latestNanos.add(latest);
                earliestNanos.add(commit.atNanos());
            }
            for (int i = commits.size() - 2; i >= 0; i--) {
                earliestNanos.set(i, Math.min(earliestNanos.get(i), earliestNanos.get(i + 1)));
            }
        }

        /**
         * Adds to {@code parts} the writes after a position that were committed in a time range.
         * Only the two ends of that range need filtering.
         */
        void addBetween(long position, long fromNanos, long beforeNanos, List<Missed> parts) {
            if (commits.isEmpty()
                    || latestNanos.get(commits.size() - 1) < fromNanos
                    || earliestNanos.getFirst() >= beforeNanos) {
                return;
            }
            int from = Math.max(
                    firstIndex(commits, commit -> commit.entry().position() > position),
                    firstIndex(latestNanos, nanos -> nanos >= fromNanos));
            int to = Math.max(from, firstIndex(earliestNanos, nanos -> nanos >= beforeNanos));
            int allFrom =
                    Math.clamp(firstIndex(earliestNanos, nanos -> nanos >= fromNanos), from, to);
            int allTo =
                    Math.clamp(firstIndex(latestNanos, nanos -> nanos >= beforeNanos), allFrom, to);
            parts.add(within(commits.subList(from, allFrom), fromNanos, beforeNanos));
            if (allFrom < allTo) {
                parts.add(new Missed(
                        () -> commits.subList(allFrom, allTo),
                        earliestNanos.get(allFrom),
                        allTo - allFrom));
            }
            parts.add(within(commits.subList(allTo, to), fromNanos, beforeNanos));
        }

        private static Missed within(List<Commit> some, long fromNanos, long beforeNanos) {
            return some.isEmpty()
                    ? Missed.NOTHING
                    : Missed.of(some.stream()
                            .filter(commit ->
                                    commit.atNanos() >= fromNanos && commit.atNanos() < beforeNanos)
                            .toList());
        }
    }

    DivergedLogs(
            ObjectKind kind,
            List<Commit> commits,
            Supplier<List<Execution>> executions,
            Dossier part) {
        super(kind, commits, executions);
        part.timeline().stops().stream()
                .filter(stop -> stop.endedBy(ProcessChanged.Change.RESTARTED))
                .forEach(stop -> restartsNanos.add(stop.toNanos()));
        Set<Version> acknowledged = part.answer(ACKNOWLEDGED);
        Map<Long, List<Commit>> byEpoch = new LinkedHashMap<>();
        for (Commit commit : commits) {
            byEpoch.computeIfAbsent(commit.entry().epoch(), _ -> new ArrayList<>())
                    .add(commit);
        }
        byEpoch.forEach((number, ofEpoch) -> epochs.add(new Epoch(
                number,
                new Entries(ofEpoch),
                new Entries(ofEpoch.stream()
                        .filter(commit -> acknowledged.contains(commit.entry()))
                        .toList()))));
    }

    /** Lists the missed changes by version. */
    @Override
    Missed after(Version version, Operation read) {
        long beforeNanos = read.invokedNanos();
        int place = firstIndex(commits, commit -> commit.entry().compareTo(version) >= 0);
        boolean known = place < commits.size() && commits.get(place).entry().equals(version);
        long seenNanos = known ? commits.get(place).atNanos() : -1;
        // A log that lost its end in a crash goes on with smaller versions.
        long restartNanos = Objects.requireNonNullElse(restartsNanos.floor(seenNanos), 0L);
        List<Missed> parts = new ArrayList<>();
        for (Epoch epoch : epochs) {
            if (known && epoch.number != version.epoch()) {
                // A deposed leader may still apply an old request. No reader can expect that,
                // unless its client got the answer.
                Entries newer = epoch.number > version.epoch() ? epoch.all : epoch.acknowledged;
                newer.addBetween(
                        Long.MIN_VALUE, Math.min(seenNanos, beforeNanos) + 1, beforeNanos, parts);
            } else if (epoch.number >= version.epoch()) {
                epoch.all.addBetween(version.position(), restartNanos, beforeNanos, parts);
            }
        }
        Missed all = Missed.together(parts);
        return new Missed(
                () -> all.commits().get().stream()
                        .sorted(Comparator.comparing(Commit::entry))
                        .toList(),
                all.sinceNanos(),
                all.count());
    }
}
