package dev.anachron.check.staleness;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.invariant.BindingWrites;
import dev.anachron.check.order.ByVersion;
import dev.anachron.check.order.Effect;
import dev.anachron.check.order.WriteOrder;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Store;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * From when on a reader may expect each write: where a log orders writes, from the moment at which the first
 * node applied it, or its client was told that it had been done, whichever came first; in a store without a
 * leader, from when as many replicas had it as its coordinator wanted. Retries that had no effect and
 * conditional commands that changed nothing are not writes.
 */
public final class CommitTimes {
    /**
     * A committed write.
     *
     * @param entry its version
     * @param atNanos when the first node applied it, or when its client got the answer
     * @param command the command
     */
    public record Commit(Version entry, long atNanos, Command command) {}

    /**
     * An object's writes by version; {@code inOrder} when they were committed in that order, too, and no epoch is
     * followed by an earlier one.
     */
    private record Line(List<Commit> commits, boolean inOrder, Map<Value, Version> lastByValue) {
        Line(List<Commit> commits, boolean inOrder) {
            this(commits, inOrder, new LinkedHashMap<>());
        }

        /** The last version that left a value; NONE if there is none. Only stale reads need the index. */
        Version last(Value value) {
            if (lastByValue.isEmpty()) {
                lastByValue.put(Value.NIL, Version.NONE);
                for (Commit commit : commits) {
                    Value left = Effect.of(commit.command());
                    if (left != null) {
                        lastByValue.put(left, commit.entry());
                    }
                }
            }
            return lastByValue.getOrDefault(value, Version.NONE);
        }
    }

    private static final Dossier.Retained<CommitTimes> QUESTION = CommitTimes::new;

    private static final Line NOTHING = new Line(List.of(), true);

    /**
     * The writes as they were from a moment on. Another era begins when a node whose disk went back in time
     * gives the versions that it has lost to other writes.
     */
    private record Era(long fromNanos, Map<String, Line> byKey) {}

    /** From this entry on, what had been done before that moment is lost, and its versions are used again. */
    private record Cut(Version entry, long atNanos) {
        boolean removes(Operation write) {
            return write.returnedNanos() < atNanos && !write.version().precedes(entry);
        }
    }

    private final List<Era> eras;

    private final WriteOrder order;

    /** Maps each version to the moment from which it names two writes of one era, and so proves nothing. */
    private final Map<Version, Long> reusedNanos = new LinkedHashMap<>();

    private final NavigableSet<Long> restartsNanos = new TreeSet<>();

    /** The versions with which clients were told that their writes were done; filled only if logs have diverged. */
    private final Set<Version> acknowledgedVersions = new LinkedHashSet<>();

    private CommitTimes(Dossier part) {
        part.timeline().stops().stream()
                .filter(stop -> stop.endedBy(ProcessChanged.Change.RESTARTED))
                .forEach(stop -> restartsNanos.add(stop.toNanos()));
        this.order = WriteOrder.of(part);
        this.eras = order.leaderless() ? List.of(new Era(0, acknowledged(order))) : eras(part);
        if (!eras.stream().flatMap(era -> era.byKey().values().stream()).allMatch(Line::inOrder)) {
            BindingWrites.of(part).forEach(write -> acknowledgedVersions.add(write.version()));
        }
        if (order.leaderless() && !part.timeline().stops().isEmpty()) {
            for (Noted noted : part.trace().events().noted(Fact.Written.class)) {
                WriteOrder.Write first = order.find(((Fact.Written) noted.fact()).version());
                if (first != null && !first.what().equals(noted.fact())) {
                    reusedNanos.putIfAbsent(first.version(), noted.atNanos());
                }
            }
        }
    }

    /** The commits of one shard, or of a cluster without shards. */
    public static CommitTimes of(Dossier part) {
        return part.answer(QUESTION);
    }

    private static Map<String, Line> acknowledged(WriteOrder order) {
        Map<String, Line> byKey = new LinkedHashMap<>();
        for (WriteOrder.Write write : order.committed()) {
            if (wasRefused(write)) {
                continue;
            }
            Commit commit = new Commit(write.version(), write.committedNanos(), write.command());
            byKey.computeIfAbsent(
                            write.command().key(), unused -> new Line(new ArrayList<>(), true))
                    .commits()
                    .add(commit);
        }
        return byKey;
    }

    private static boolean wasRefused(WriteOrder.Write write) {
        Value left = write.what().value();
        return (write.command() instanceof Command.CompareAndSet swap
                        && !swap.value().equals(left))
                || (write.command() instanceof Command.PutIfAbsent put
                        && !put.value().equals(left));
    }

    private List<Era> eras(Dossier part) {
        List<Era> eras = new ArrayList<>();
        List<Cut> cuts = new ArrayList<>();
        long fromNanos = 0;
        ByVersion<Noted> first = new ByVersion<>();
        for (Noted noted : part.trace().events().noted(Fact.Apply.class)) {
            Version entry = ((Fact.Apply) noted.fact()).entry();
            Noted before = first.get(entry);
            boolean another = before != null && isAnother(before, noted);
            if (before != null && another && !before.node().equals(noted.node())) {
                reusedNanos.putIfAbsent(entry, noted.atNanos());
            } else if (another) {
                eras.add(new Era(fromNanos, logged(part, first, cuts)));
                fromNanos = noted.atNanos();
                cuts.add(new Cut(entry, fromNanos));
                first = before(first, entry);
                before = null;
            }
            if (before == null || (!another && noted.atNanos() < before.atNanos())) {
                first.put(entry, committing(noted, part));
            }
        }
        eras.add(new Era(fromNanos, logged(part, first, cuts)));
        return eras;
    }

    /** Whether two commands were applied as the same entry. */
    private static boolean isAnother(Noted one, Noted other) {
        return !Objects.equals(
                ((Fact.Apply) one.fact()).command(), ((Fact.Apply) other.fact()).command());
    }

    private static ByVersion<Noted> before(ByVersion<Noted> all, Version entry) {
        ByVersion<Noted> kept = new ByVersion<>();
        for (Noted noted : all.inOrder()) {
            Version version = ((Fact.Apply) noted.fact()).entry();
            if (version.precedes(entry)) {
                kept.put(version, noted);
            }
        }
        return kept;
    }

    private static Map<String, Line> logged(
            Dossier part, ByVersion<Noted> applied, List<Cut> cuts) {
        Map<String, List<Commit>> changes = new LinkedHashMap<>();
        for (Commit commit : changes(part, applied, cuts).inOrder()) {
            changes.computeIfAbsent(commit.command().key(), unused -> new ArrayList<>())
                    .add(commit);
        }
        Map<String, Line> byKey = new LinkedHashMap<>();
        changes.forEach((key, commits) -> byKey.put(key, new Line(commits, inOrder(commits))));
        return byKey;
    }

    /** An entry that was acknowledged counts even if it was lost before any node applied it. */
    private static ByVersion<Commit> changes(
            Dossier part, ByVersion<Noted> applied, List<Cut> cuts) {
        ByVersion<Commit> changes = new ByVersion<>();
        Store store = new Store();
        for (Noted noted : applied.inOrder()) {
            if (noted.fact() instanceof Fact.Apply apply && apply.effective()) {
                Command command = apply.command();
                if (command != null
                        && !command.readsOnly()
                        && store.apply(command, apply.entry())
                                .cell()
                                .version()
                                .equals(apply.entry())) {
                    changes.put(apply.entry(), new Commit(apply.entry(), noted.atNanos(), command));
                }
            }
        }
        for (Operation write : BindingWrites.of(part)) {
            if (write.version().equals(Version.NONE)
                    || (!cuts.isEmpty() && cuts.stream().anyMatch(cut -> cut.removes(write)))) {
                continue;
            }
            Version entry = write.version();
            Commit known = changes.get(entry);
            if (known == null
                    ? applied.get(entry) == null
                    : write.returnedNanos() < known.atNanos()) {
                changes.put(entry, new Commit(entry, write.returnedNanos(), write.command()));
            }
        }
        return changes;
    }

    private static boolean inOrder(List<Commit> commits) {
        for (int i = 1; i < commits.size(); i++) {
            Commit before = commits.get(i - 1);
            Commit commit = commits.get(i);
            if (commit.atNanos() < before.atNanos()
                    || commit.entry().epoch() < before.entry().epoch()) {
                return false;
            }
        }
        return true;
    }

    /**
     * The writes to an object that are newer than the version that a read returned, and that were
     * committed before the read began, by version. A write that was committed at the same instant
     * does not count, because either could have come first. In logs that have diverged, the write
     * that was committed later is the newer one. If one of these writes left the value that the read returned, the read
     * counts as one of that write: nobody can tell the difference.
     */
    public List<Commit> missed(Operation read) {
        if ((read.version().equals(Version.NONE) && !read.value().equals(Value.NIL))
                || (!reusedNanos.isEmpty()
                        && reusedNanos.getOrDefault(read.version(), SimTime.NEVER)
                                <= read.returnedNanos())) {
            return List.of();
        }
        List<Commit> missed = missed(read, order.seen(read));
        if (missed.isEmpty()
                || (isInOrder(read) && !read.version().precedes(line(read).last(read.value())))) {
            return missed;
        }
        for (int i = missed.size() - 1; i >= 0; i--) {
            Version entry = missed.get(i).entry();
            if (read.value().equals(Effect.of(missed.get(i).command()))) {
                return missed(read, entry);
            }
            Version deletion = order.seenAfter(entry, read);
            if (order.precedes(entry, deletion)) {
                return missed(read, deletion);
            }
        }
        return missed;
    }

    /** When the first of the writes that a read {@linkplain #missed missed} was committed. */
    long firstNanos(Operation read, List<Commit> missed) {
        return isInOrder(read)
                ? missed.get(0).atNanos()
                : missed.stream().mapToLong(Commit::atNanos).min().orElseThrow();
    }

    private boolean isInOrder(Operation read) {
        return !order.leaderless() && line(read).inOrder();
    }

    private Line line(Operation read) {
        int era = eras.size() - 1;
        while (era > 0 && eras.get(era).fromNanos() > read.returnedNanos()) {
            era--;
        }
        return eras.get(era).byKey().getOrDefault(read.command().key(), NOTHING);
    }

    private List<Commit> missed(Operation read, Version version) {
        long beforeNanos = read.invokedNanos();
        Line line = line(read);
        List<Commit> commits = line.commits();
        if (order.leaderless()) {
            return missedWithoutLeader(commits, version, beforeNanos);
        }
        if (!line.inOrder()) {
            return missedInDivergedLogs(commits, version, beforeNanos);
        }
        int to = firstIndex(commits, commit -> commit.atNanos() >= beforeNanos);
        if (to == 0 || !version.precedes(commits.get(to - 1).entry())) {
            return List.of(); // as most reads: not even the last one
        }
        int from = firstIndex(commits, commit -> version.precedes(commit.entry()));
        return commits.subList(from, to);
    }

    private List<Commit> missedInDivergedLogs(
            List<Commit> commits, Version version, long beforeNanos) {
        long seenNanos = commits.stream()
                .filter(commit -> commit.entry().equals(version))
                .mapToLong(Commit::atNanos)
                .findFirst()
                .orElse(-1);
        // A log that lost its end in a crash goes on with smaller versions.
        long restartNanos = Objects.requireNonNullElse(restartsNanos.floor(seenNanos), 0L);
        return commits.stream()
                .filter(commit ->
                        commit.atNanos() < beforeNanos && commit.atNanos() >= restartNanos)
                .filter(commit -> (seenNanos < 0 || commit.entry().epoch() == version.epoch())
                        ? version.precedes(commit.entry())
                        : commit.atNanos() > seenNanos && canSupersede(commit.entry(), version))
                .toList();
    }

    /** A deposed leader may still apply an old request. No reader can expect that, unless its client got the answer. */
    private boolean canSupersede(Version entry, Version seen) {
        return entry.epoch() > seen.epoch() || acknowledgedVersions.contains(entry);
    }

    /** What was committed before the version's write began is older: no need to look further back. */
    private List<Commit> missedWithoutLeader(
            List<Commit> commits, Version version, long beforeNanos) {
        WriteOrder.Write seen = order.find(version);
        long sinceNanos = seen == null ? 0 : seen.beganNanos();
        int from = firstIndex(commits, commit -> commit.atNanos() >= sinceNanos);
        List<Commit> missed = new ArrayList<>();
        for (int at = from; at < commits.size() && commits.get(at).atNanos() < beforeNanos; at++) {
            if (order.precedes(version, commits.get(at).entry())) {
                missed.add(commits.get(at));
            }
        }
        return missed;
    }

    /** A standby may replay an entry before its primary commits it. That counts only from when the primary no longer leads. */
    private static Noted committing(Noted apply, Dossier part) {
        RoleSpan own = part.timeline().role(apply.node(), apply.atNanos());
        if (own == null
                || own.leads()
                || own.epoch() != ((Fact.Apply) apply.fact()).entry().epoch()) {
            return apply;
        }
        long untilNanos = part.timeline().leaderships().stream()
                .filter(led -> led.epoch() >= own.epoch() && led.toNanos() > apply.atNanos())
                .limit(2)
                .mapToLong(led -> led.epoch() == own.epoch() && led.contains(apply.atNanos())
                        ? led.toNanos()
                        : led.fromNanos())
                .min()
                .orElse(0);
        return new Noted(
                Math.max(apply.atNanos(), untilNanos), apply.node(), apply.fact(), apply.cause());
    }
}
