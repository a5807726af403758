package dev.anachron.check.staleness;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.invariant.BindingWrites;
import dev.anachron.check.order.version.ByVersion;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Store;
import dev.anachron.trace.OmittedFacts;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the commits of each object from the trace of a store with a log. A write counts from the
 * moment at which the first node applied it, or its client was told that it had been done.
 */
final class LoggedCommits extends CommitTimes {
    /**
     * The writes as they were from a moment on. Another era begins when a node whose disk went back
     * in time gives the versions that it has lost to other writes.
     */
    private record Era(long fromNanos, Map<String, ObjectCommits> byKey) {}

    /**
     * A loss of log entries: at {@code atNanos}, all entries from {@code entry} on were gone, and
     * their versions were used again.
     */
    private record Cut(Version entry, long atNanos) {
        boolean removes(Operation write) {
            return write.returnedNanos() < atNanos && !write.version().precedes(entry);
        }
    }

    private final List<Era> eras = new ArrayList<>();

    /**
     * By object, the changes that a node applied in an entry where another node had applied
     * something else.
     */
    private final Map<String, Map<List<Object>, Commit>> rivals = new LinkedHashMap<>();

    LoggedCommits(Dossier part) {
        List<Cut> cuts = new ArrayList<>();
        long fromNanos = 0;
        ByVersion<Noted> first = new ByVersion<>();
        Map<Version, List<Operation>> answered = new LinkedHashMap<>();
        if (!part.timeline().stops().isEmpty()) {
            BindingWrites.of(part)
                    .forEach(write -> answered.computeIfAbsent(
                                    write.version(), _ -> new ArrayList<>(1))
                            .add(write));
        }
        // Where nodes decide by themselves, a backup may know of a commit before its primary.
        boolean nodesDecide = part.trace().events().hasNoted(Fact.Chosen.class);
        for (Noted noted : applications(part, cuts)) {
            Version entry = entryOf(noted);
            Noted before = first.get(entry);
            boolean isReused = before != null
                    && isAnother(before, noted, answered.getOrDefault(entry, List.of()));
            if (before != null && isReused && !before.node().equals(noted.node())) {
                reusedNanos.putIfAbsent(entry, noted.atNanos());
                addRival(noted);
            } else if (isReused) {
                eras.add(new Era(fromNanos, commitsByObject(part, first, cuts)));
                fromNanos = noted.atNanos();
                cuts.add(new Cut(entry, fromNanos));
                first = before(first, entry);
                before = null;
            }
            if (before == null || (!isReused && noted.atNanos() < before.atNanos())) {
                first.put(entry, nodesDecide ? noted : datedByCommit(noted, part));
            }
        }
        eras.add(new Era(fromNanos, commitsByObject(part, first, cuts)));
    }

    /**
     * The facts that a node applied an entry. Repeats, which the trace omits, are restored after a
     * cut, when a version may mean another write.
     */
    private static Iterable<Noted> applications(Dossier part, List<Cut> cutsSoFar) {
        Iterable<Noted> kept = part.trace().events().noted(Fact.Apply.class);
        if (part.timeline().stops().isEmpty()) {
            return kept;
        }
        OmittedFacts omitted = new OmittedFacts();
        return () -> new Iterator<>() {
            private final Iterator<Noted> rest = kept.iterator();
            private final Deque<Noted> due = new ArrayDeque<>();

            @Override
            public boolean hasNext() {
                return !due.isEmpty() || rest.hasNext();
            }

            @Override
            public Noted next() {
                if (due.isEmpty()) {
                    Noted next = rest.next();
                    List<Fact> again = omitted.before(next);
                    if (!cutsSoFar.isEmpty()) {
                        again.forEach(fact -> due.add(OmittedFacts.restored(fact, next)));
                    }
                    due.add(next);
                }
                return due.remove();
            }
        };
    }

    private void addRival(Noted noted) {
        Commit rival = commitOf(noted);
        if (rival != null) {
            rivals.computeIfAbsent(rival.command().key(), _ -> new LinkedHashMap<>())
                    .putIfAbsent(List.of(rival.entry(), rival.command()), rival);
        }
    }

    /** The change that a node applied; null if the entry changed nothing. */
    private static @Nullable Commit commitOf(Noted noted) {
        Fact.Apply apply = (Fact.Apply) noted.fact();
        Command command = apply.command();
        return apply.effective() && command != null && !command.readsOnly()
                ? new Commit(apply.entry(), noted.atNanos(), command)
                : null;
    }

    private static Version entryOf(Noted apply) {
        return ((Fact.Apply) apply.fact()).entry();
    }

    /**
     * Whether two requests were applied as the same entry. An equal command is another request if
     * it was made in between.
     */
    private static boolean isAnother(Noted earlier, Noted later, List<Operation> answered) {
        Command command = ((Fact.Apply) later.fact()).command();
        return !Objects.equals(((Fact.Apply) earlier.fact()).command(), command)
                || (answered.size() > 1
                        && answered.stream()
                                .anyMatch(write -> write.command().equals(command)
                                        && write.invokedNanos() > earlier.atNanos()
                                        && write.invokedNanos() < later.atNanos()
                                        && write.returnedNanos() > later.atNanos()));
    }

    private static ByVersion<Noted> before(ByVersion<Noted> all, Version entry) {
        ByVersion<Noted> kept = new ByVersion<>();
        for (Noted noted : all.inOrder()) {
            Version version = entryOf(noted);
            if (version.precedes(entry)) {
                kept.put(version, noted);
            }
        }
        return kept;
    }

    private Map<String, ObjectCommits> commitsByObject(
            Dossier part, ByVersion<Noted> applied, List<Cut> cuts) {
        Map<String, List<Commit>> changes = new LinkedHashMap<>();
        for (Commit commit : changes(part, applied, cuts).inOrder()) {
            changes.computeIfAbsent(commit.command().key(), _ -> new ArrayList<>())
                    .add(commit);
        }
        NavigableMap<Long, Long> firstPositions = new TreeMap<>();
        for (Noted noted : applied.inOrder()) {
            Version entry = entryOf(noted);
            firstPositions.putIfAbsent(entry.epoch(), entry.position());
        }
        for (Operation write : BindingWrites.of(part)) {
            firstPositions.merge(write.version().epoch(), write.version().position(), Math::min);
        }
        long least = Long.MAX_VALUE;
        for (Map.Entry<Long, Long> epoch : firstPositions.descendingMap().entrySet()) {
            least = Math.min(least, epoch.getValue());
            epoch.setValue(least);
        }
        Predicate<Version> discarded = entry -> isDiscarded(entry, firstPositions);
        Map<String, ObjectCommits> byKey = new LinkedHashMap<>();
        for (History object : part.byObject()) {
            String key = object.operations().getFirst().command().key();
            List<Commit> commits = changes.getOrDefault(key, List.of());
            List<Commit> others =
                    List.copyOf(rivals.getOrDefault(key, new LinkedHashMap<>()).values());
            ObjectKind kind = part.kind(key);
            Supplier<List<Execution>> executions =
                    () -> ExecutionOrder.ofLog(commits, others, object, discarded);
            // A register's version names its value, whatever else the logs hold.
            boolean disputed = kind.accumulates()
                    && !(others.isEmpty()
                            && commits.stream().map(Commit::entry).noneMatch(discarded));
            if (!commits.isEmpty()) {
                byKey.put(
                        key,
                        OneLog.isInOrder(commits) && !disputed
                                ? new OneLog(kind, commits, executions)
                                : new DivergedLogs(kind, commits, executions, part));
            }
        }
        return byKey;
    }

    /** @param firstPositions by epoch, the first position that it or a later epoch has filled */
    private static boolean isDiscarded(Version entry, NavigableMap<Long, Long> firstPositions) {
        Map.Entry<Long, Long> later = firstPositions.higherEntry(entry.epoch());
        return later != null && later.getValue() <= entry.position();
    }

    /**
     * The effective changes by version. An acknowledged entry counts even if it was lost before any
     * node applied it.
     */
    private static ByVersion<Commit> changes(
            Dossier part, ByVersion<Noted> applied, List<Cut> cuts) {
        ByVersion<Commit> changes = new ByVersion<>();
        // Only a condition needs the value, and keeping that of a long set would copy it for each
        // item.
        Set<String> conditional = new LinkedHashSet<>();
        List<Commit> effective = new ArrayList<>();
        for (Noted noted : applied.inOrder()) {
            Commit commit = commitOf(noted);
            if (commit != null) {
                effective.add(commit);
                if (commit.command().conditional()) {
                    conditional.add(commit.command().key());
                }
            }
        }
        Store store = new Store();
        for (Commit commit : effective) {
            Version entry = commit.entry();
            if (!conditional.contains(commit.command().key())
                    || store.apply(commit.command(), entry).cell().version().equals(entry)) {
                changes.put(entry, commit);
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

    @Override
    Missed lostWithDisk(Operation write) {
        ObjectCommits object = eras.size() == 1 ? null : object(write);
        if (object == null) {
            return Missed.NOTHING;
        }
        List<Commit> all = object.commits;
        int from = firstIndex(all, commit -> commit.entry().compareTo(write.version()) >= 0);
        int to = firstIndex(all, commit -> commit.entry().compareTo(write.version()) > 0);
        return Missed.of(all.subList(from, to));
    }

    @Override
    @Nullable
    ObjectCommits object(Operation operation) {
        int era = eras.size() - 1;
        while (era > 0 && eras.get(era).fromNanos() > operation.returnedNanos()) {
            era--;
        }
        return eras.get(era).byKey().get(operation.command().key());
    }

    @Override
    long confusedSinceNanos(Operation read, ObjectKind kind) {
        return kind.accumulates() ? SimTime.NEVER : reusedNanos(read.version());
    }

    /**
     * Dates an application by its commit. A standby may replay an entry early; that counts only
     * once its primary no longer leads.
     */
    private static Noted datedByCommit(Noted apply, Dossier part) {
        RoleSpan role = part.timeline().role(apply.node(), apply.atNanos());
        if (role == null || role.leads() || role.epoch() != entryOf(apply).epoch()) {
            return apply;
        }
        long untilNanos = part.timeline().leaderships().stream()
                .filter(led -> led.epoch() >= role.epoch() && led.toNanos() > apply.atNanos())
                .limit(2)
                .mapToLong(led -> led.epoch() == role.epoch() && led.contains(apply.atNanos())
                        ? led.toNanos()
                        : led.fromNanos())
                .min()
                .orElse(0);
        return new Noted(
                Math.max(apply.atNanos(), untilNanos), apply.node(), apply.fact(), apply.cause());
    }
}
