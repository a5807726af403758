package dev.anachron.check.session;

import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Effect;
import dev.anachron.check.IntList;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.order.ambiguous.Guarantee;
import dev.anachron.check.order.ambiguous.SessionSearch;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.dependency.Source;
import dev.anachron.check.order.verdict.ConstrainingReads;
import dev.anachron.check.order.verdict.LaterChanges;
import dev.anachron.check.order.verdict.Witness;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import dev.anachron.history.SessionStep;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Judges monotonic reads and read your writes in histories without versions, by one pass over the
 * changes that the reads of each session returned. Of the order of an object's changes, only the
 * order of each client is certain, and that a client's change is newer than what it had read.
 */
final class SeenBySession {

    private record Written(int object, Value value) {}

    private final Dependencies deps;

    /** How many changes leave each value; filled when it is first needed. */
    private final Map<Written, Integer> writeCounts = new LinkedHashMap<>();

    /** By change, 1 + the number of the last marked read that shows it; 0 for none. */
    private final int[] lastShownBy;

    private boolean tested;

    private SeenBySession(Dependencies deps) {
        this.deps = deps;
        this.lastShownBy = new int[deps.size()];
    }

    /** What one client knows of one object. */
    private interface Sight {
        /** The breach by an operation that begins now; null if there is none. */
        @Nullable
        Verdict judge(int operation);

        /** Takes the answer to an operation. */
        void learn(int operation);
    }

    static Verdict monotonicReads(Dependencies deps) {
        return settled(
                deps,
                Guarantee.MONOTONIC_READS,
                TestedGuarantees::readTwice,
                "no client read the same object twice.");
    }

    static Verdict readYourWrites(Dependencies deps) {
        return settled(
                deps,
                Guarantee.READ_YOUR_WRITES,
                TestedGuarantees::readAfterChange,
                "no client read what it had written.");
    }

    /** The verdict of one pass or, if that leaves it open, of a search. */
    private static Verdict settled(
            Dependencies deps, Guarantee guarantee, Predicate<History> isTested, String untested) {
        Verdict first = judge(deps, guarantee == Guarantee.READ_YOUR_WRITES, untested);
        if (first.status() != Status.UNKNOWN) {
            return first;
        }
        Verdict searched = SessionSearch.settle(deps, first, deps.knowledge().ofReads(), guarantee);
        return TestedGuarantees.untestedUnless(isTested.test(deps.history()), searched, untested);
    }

    private static Verdict judge(Dependencies deps, boolean ofOwnChanges, String untested) {
        boolean byStore = deps.knowledge().byStore();
        Verdict broken = ConstrainingReads.thinAir(deps);
        broken = broken == null ? LaterChanges.seen(deps) : broken;
        SeenBySession seen = new SeenBySession(deps);
        if (broken == null && !byStore) {
            broken = LostSight.broken(deps, ofOwnChanges);
            broken = broken == null ? LostAppends.broken(deps, ofOwnChanges) : broken;
        }
        for (int client = 0; broken == null && client < deps.clientOrder().clients(); client++) {
            broken = seen.broken(deps.steps(client), ofOwnChanges);
        }
        if (broken == null && !byStore) {
            broken = OverlappingAnswers.broken(deps, ofOwnChanges);
        }
        return broken != null ? broken : seen.kept(untested);
    }

    private Verdict kept(String untested) {
        return ConstrainingReads.kept(
                deps.knowledge().ofReads(),
                tested,
                tested
                        ? "None of " + ConstrainingReads.count(ConstrainingReads.telling(deps))
                                + " violated it."
                        : untested);
    }

    private @Nullable Verdict broken(List<SessionStep> session, boolean ofOwnChanges) {
        Map<Integer, Sight> sights = new LinkedHashMap<>();
        for (SessionStep step : session) {
            Sight sight = sights.computeIfAbsent(
                    deps.object(step.place()),
                    _ -> ofOwnChanges ? new OwnChanges() : new EarlierReads());
            if (step.answer()) {
                sight.learn(step.place());
            } else if (step.operation().ok()) {
                Verdict broken = sight.judge(step.place());
                if (broken != null) {
                    return broken;
                }
            }
        }
        return null;
    }

    private boolean tellsWhatItSaw(int operation) {
        return deps.binds(operation) || deps.shows(operation);
    }

    private boolean precedes(int earlier, int later) {
        return deps.operation(earlier).precedesInSession(deps.operation(later));
    }

    /**
     * Whether {@link ReadsGoBack} judges this read instead: the last change of a counter, a list or
     * a set says little about its answer.
     */
    private boolean leftToVersions(int read) {
        return deps.knowledge().byStore() && !deps.isRegister(deps.object(read));
    }

    /**
     * Whether the read's source is merely a newer change with the same value, which the read need
     * not have seen.
     */
    private boolean countsAsNewer(int read) {
        int source = deps.source(read);
        return deps.knowledge().byStore()
                && source >= 0
                && ((deps.reversed(source, read) && hasSeveralWriters(read))
                        || (deps.operation(read).version().equals(Version.NONE)
                                && deps.operation(read).value().equals(Value.NIL)));
    }

    /**
     * If only one request wrote a value, a read of it saw that request, even if a retry got the
     * newer version.
     */
    private boolean hasSeveralWriters(int read) {
        if (writeCounts.isEmpty()) {
            for (int i = 0; i < deps.size(); i++) {
                Value left = deps.isChange(i) ? Effect.of(deps.operation(i)) : null;
                if (left != null) {
                    writeCounts.merge(new Written(deps.object(i), left), 1, Integer::sum);
                }
            }
        }
        Value value = Effect.found(deps.operation(read).value());
        return value.equals(Value.NIL)
                || writeCounts.getOrDefault(new Written(deps.object(read), value), 0) != 1;
    }

    /** Whether a read returned what its client knew from an earlier operation, if there is one. */
    private boolean repeats(int read, int known) {
        return known >= 0
                && deps.operation(read).isRead()
                && Effect.remains(deps.operation(known), deps.operation(read));
    }

    private void mark(int read) {
        for (int change : deps.shown(read)) {
            lastShownBy[change] = read + 1;
        }
    }

    /** For monotonic reads: the reads that were answered. */
    private final class EarlierReads implements Sight {
        private final NewestSources newest = new NewestSources(deps);

        /** By the change that it returned, the first read. */
        private final Map<Integer, Integer> first = new LinkedHashMap<>();

        /** By change, the last read that showed it among others. */
        private final Map<Integer, Integer> shownBy = new LinkedHashMap<>();

        /** The reads under way that are left to the versions. */
        private final Set<Integer> skipped = new LinkedHashSet<>();

        private int previous = Dependencies.NONE;

        /**
         * The read that began last, and the first of the reads in a row that returned its change.
         */
        private int latest = Dependencies.NONE;

        private int since = Dependencies.NONE;

        /**
         * Like {@code latest} and {@code since}, but among the reads that returned another change.
         */
        private int other = Dependencies.NONE;

        private int otherSince = Dependencies.NONE;

        @Override
        public @Nullable Verdict judge(int read) {
            if (!tellsWhatItSaw(read) || !deps.operation(read).isRead()) {
                return null;
            }
            tested |= previous >= 0
                    && (deps.found(previous) || (deps.missed(previous) && deps.missed(read)));
            if (leftToVersions(read)
                    || countsAsNewer(read)
                    || (repeats(read, latest) && deps.source(read) != deps.source(latest))) {
                skipped.add(read);
                return null;
            }
            int known = deps.shows(read) ? showingMore(read) : newerRead(read);
            return known < 0 ? null : broken(known, read);
        }

        private int showingMore(int read) {
            mark(read);
            for (Map.Entry<Integer, Integer> shown : shownBy.entrySet()) {
                if (lastShownBy[shown.getKey()] != read + 1) {
                    return shown.getValue();
                }
            }
            return Dependencies.NONE;
        }

        /**
         * The earlier read that proves that this one is too old; {@link Dependencies#NONE} for
         * none.
         */
        private int newerRead(int read) {
            int source = deps.source(read);
            boolean again = latest >= 0 && deps.source(latest) == source;
            int last = again ? other : latest;
            int named = again ? otherSince : since;
            if (source == Source.INITIAL) {
                return named;
            }
            Integer before = first.get(source);
            if (before != null && last >= 0 && precedes(before, last)) {
                return precedes(before, named) ? named : last;
            }
            return newest.after(source);
        }

        @Override
        public void learn(int read) {
            if (!tellsWhatItSaw(read) || !deps.operation(read).isRead()) {
                return;
            }
            previous = read;
            if (skipped.remove(read)) {
                return;
            }
            if (!repeats(read, latest)) {
                for (int change : deps.shown(read)) {
                    shownBy.put(change, read);
                }
            }
            first.putIfAbsent(deps.source(read), read);
            newest.add(read);
            if (latest >= 0 && deps.source(read) == deps.source(latest) && !deps.shows(read)) {
                latest = Math.max(latest, read);
            } else if (read > latest) {
                other = latest;
                otherSince = since;
                latest = read;
                since = read;
            } else if (read > other) {
                other = read;
                otherSince = read;
            }
        }
    }

    /**
     * For read your writes: the changes that were acknowledged. What a client had read of a
     * register before it changed it is older than its change. So it must not come back, nor
     * anything older.
     */
    private final class OwnChanges implements Sight {
        private final IntList changes = new IntList();

        /** The answered reads that none of these changes follows yet. */
        private final Queue<Integer> reads = new ArrayDeque<>();

        /** By the change that it returned, a read that one of these changes follows. */
        private final Map<Integer, Integer> replaced = new LinkedHashMap<>();

        private final NewestSources newest = new NewestSources(deps);

        /** The change that began last. */
        private int ownChange = Dependencies.NONE;

        @Override
        public @Nullable Verdict judge(int read) {
            if (ownChange < 0 || deps.isChange(read) || !tellsWhatItSaw(read)) {
                return null;
            }
            tested = true;
            if (deps.shows(read)) {
                return lacksOwn(read);
            }
            if (leftToVersions(read) || repeats(read, ownChange)) {
                return null;
            }
            int source = deps.source(read);
            if (source == Source.INITIAL || NewestSources.isOlder(deps, source, ownChange)) {
                return broken(ownChange, read);
            }
            int newer = newest.after(source);
            int before = newer < 0 ? replaced.getOrDefault(source, newer) : newer;
            return before < 0 ? null : broken(before, ownChange, read);
        }

        private @Nullable Verdict lacksOwn(int read) {
            mark(read);
            for (int at = changes.size() - 1; at >= 0; at--) {
                if (lastShownBy[changes.get(at)] != read + 1) {
                    return broken(changes.get(at), read);
                }
            }
            return null;
        }

        @Override
        public void learn(int operation) {
            if (deps.isChange(operation)) {
                changes.add(operation);
                ownChange = Math.max(ownChange, operation);
                while (!reads.isEmpty() && precedes(reads.element(), operation)) {
                    int read = reads.remove();
                    replaced.put(deps.source(read), read);
                    newest.add(read);
                }
            } else if (deps.source(operation) >= 0) {
                reads.add(operation);
            }
        }
    }

    private Verdict broken(int before, int ownChange, int read) {
        Verdict back = broken(ownChange, read);
        Operation replaced = deps.operation(before);
        return Verdict.invalid(
                back.reason() + " Before that, at "
                        + deps.history().words().moment(replaced.returnedNanos()) + ", "
                        + deps.history().words().text(replaced) + ".",
                Witness.evidence(deps, new int[] {before, ownChange, read}));
    }

    private Verdict broken(int known, int read) {
        OperationWords words = deps.history().words();
        return Verdict.invalid(
                new BackwardRead(deps.operation(known), deps.operation(read))
                        .sentence(words::text, 1, words),
                Witness.evidence(deps, new int[] {known, read}));
    }
}
