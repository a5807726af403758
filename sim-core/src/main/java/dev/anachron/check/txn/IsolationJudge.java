package dev.anachron.check.txn;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.Level;
import dev.anachron.check.lattice.LevelMap;
import dev.anachron.check.txn.Isolation.Forbids;
import dev.anachron.check.txn.Isolation.Time;
import dev.anachron.subject.Promise;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which isolation levels a history satisfies. If the whole graph has no cycle, it satisfies
 * all. Otherwise each level is checked within the components that contain the cycles. If reads do
 * not show the order of writes, {@link OrderSearch} looks for one.
 */
public final class IsolationJudge {
    /** The default number of steps of a search. */
    public static final long BUDGET = Ordering.BUDGET;

    private final Transactions withLists;
    private final MixedObjects mixed;
    private final Transactions txns;
    private final long budget;
    private final Anomalies anomalies = new Anomalies();
    private final ValueWriters writers;
    private final AnomalyText story;
    private final Map<Promise, Verdict> verdicts = new LinkedHashMap<>();
    /** By level, the verdicts of the search for an order of writes. */
    private final Map<Promise, Verdict> searchVerdicts = new LinkedHashMap<>();
    /** Levels that the components alone show to be satisfied. */
    private List<Promise> satisfied = List.of();

    private @Nullable VersionChain versions;
    private @Nullable ReadSources reads;

    /** The search for an order of writes; null if reads show this order. */
    private @Nullable OrderSearch search;
    /**
     * The history with its order of writes, or with the one that the store claims; null if there is
     * neither.
     */
    private @Nullable Ordering ordering;

    private IsolationJudge(Transactions withLists, long budget, IntUnaryOperator numbers) {
        this.withLists = withLists;
        this.mixed = new MixedObjects(withLists);
        this.txns = mixed.asRegisters();
        this.budget = budget;
        this.writers = new ValueWriters(txns);
        this.story = new AnomalyText(txns, writers, numbers);
    }

    /**
     * Judges a history.
     *
     * @param levels the levels to judge; the usual ones if empty
     */
    public static Map<Promise, Verdict> judge(
            Transactions txns, List<Promise> levels, long budget) {
        TransactionNumbers numbers = new TransactionNumbers();
        return judge(txns, levels, budget, numbers::of);
    }

    /** Judges a history whose transactions get these numbers in verdicts. */
    static Map<Promise, Verdict> judge(
            Transactions txns, List<Promise> levels, long budget, IntUnaryOperator numbers) {
        Set<Promise> wanted = new TreeSet<>(levels);
        LevelMap map = Isolation.USUAL;
        if (!levels.isEmpty()) {
            levels.forEach(promise -> Isolation.MAP.implied(promise).stream()
                    .filter(Isolation.USUAL::has)
                    .forEach(wanted::add));
            levels.forEach(promise -> wanted.addAll(strongerLevels(promise)));
            map = Isolation.MAP.of(wanted);
        }
        Map<Promise, Verdict> all = withoutGuesses(txns, map, budget, numbers);
        Map<Promise, Verdict> asked = new LinkedHashMap<>();
        map.levels().stream()
                .map(Level::promise)
                .filter(promise -> levels.isEmpty() || levels.contains(promise))
                .forEach(promise -> asked.put(
                        promise,
                        unknownWithoutTimes(
                                promise, txns, Objects.requireNonNull(all.get(promise)))));
        return asked;
    }

    /**
     * A guessed writer can show that a level holds. It cannot show a violation, since another guess
     * might have none.
     */
    private static Map<Promise, Verdict> withoutGuesses(
            Transactions txns, LevelMap map, long budget, IntUnaryOperator numbers) {
        Map<Promise, Verdict> all = new IsolationJudge(txns, budget, numbers).judge(map);
        if (txns.guessed().isEmpty()
                || all.values().stream().noneMatch(verdict -> verdict.status() == Status.INVALID)) {
            return all;
        }
        Verdict doubt =
                Verdict.unknown("Several transactions without a result wrote the same value to "
                        + txns.keyName(txns.guessed().nextSetBit(0))
                        + ": a read of that does not say which of them it saw.");
        new IsolationJudge(txns.without(txns.guessed()), budget, numbers)
                .judge(map)
                .forEach((level, sure) -> all.computeIfPresent(
                        level,
                        (_, guess) -> guess.status() != Status.INVALID
                                ? guess
                                : sure.status() == Status.INVALID ? sure : doubt));
        return all;
    }

    /**
     * The usual levels that imply this one, if it needs a search. Their extra edges of time and
     * sessions often make that search quicker.
     */
    private static List<Promise> strongerLevels(Promise promise) {
        Isolation level = Isolation.of(promise);
        return CommitOrder.decides(level) || level.forbids() == Forbids.CHAINS
                ? List.of()
                : Isolation.USUAL.levels().stream()
                        .map(Level::promise)
                        .filter(other -> Isolation.MAP.implied(other).contains(promise))
                        .toList();
    }

    /**
     * Without times, a level that demands the order of real time can be violated, but not be shown
     * to hold.
     */
    private static Verdict unknownWithoutTimes(Promise level, Transactions txns, Verdict verdict) {
        return txns.timed()
                        || Isolation.of(level).time() != Time.REAL
                        || verdict.status() != Status.VALID
                ? verdict
                : Verdict.unknown("The history does not say which transactions returned before"
                        + " others were called.");
    }

    private String repeatedValueText(int write) {
        if (txns.value(write) == Transactions.NOTHING) {
            int line = txns.line(writers.owner(write));
            String key = txns.keyText(write);
            return key + "=" + txns.valueText(write) + " was written"
                    + (line == 0 ? "" : ", in line " + line) + ", although " + key
                    + " held that at first: a read of that does not say which of them it saw.";
        }
        int first = writers.owner(writers.of(txns.key(write), txns.value(write)));
        int second = writers.owner(write);
        String lines = txns.line(first) == 0
                ? ""
                : first == second
                        ? ", in line " + txns.line(first)
                        : ", in lines " + txns.line(first) + " and " + txns.line(second);
        return (first == second
                        ? "One transaction does the same more than once, " + txns.text(write)
                        : "Two transactions " + txns.text(write))
                + lines + ": a read of that does not say which of them it saw.";
    }

    private Map<Promise, Verdict> judge(LevelMap map) {
        if (writers.repeated() != ValueWriters.NONE) {
            return judgeWithoutRepeats(map);
        }
        versions = VersionChain.of(txns, writers, anomalies);
        reads = new ReadSources(txns, writers, versions, anomalies);
        search = versions.allSure()
                ? null
                : new OrderSearch(txns, writers, reads, versions, story, map, budget);
        if (search == null || txns.hinted()) {
            versions = search == null ? versions : versions.hinted();
            ordering = ordering(versions);
            satisfied = satisfiedLevels(ordering, map);
            if (search != null) {
                search.beginWith(versions, ordering);
            }
        } else {
            Promise held = settle(search, map);
            satisfied = held == null ? satisfiedLevels(search.ordering(), map) : List.of(held);
        }
        List<Level> weakestFirst = new ArrayList<>(map.levels());
        Collections.reverse(weakestFirst);
        for (Level level : weakestFirst) {
            Verdict verdict = judge(Isolation.of(level.promise()), map);
            verdicts.put(level.promise(), verdict);
            if (verdict.status() == Status.VALID) {
                // The search for a weaker level may have given up.
                map.implied(level.promise())
                        .forEach(weaker -> verdicts.computeIfPresent(
                                weaker,
                                (_, ownVerdict) -> ownVerdict.status() == Status.UNKNOWN
                                        ? verdict
                                        : ownVerdict));
            }
        }
        return verdicts;
    }

    private Ordering ordering(VersionChain order) {
        return new Precedence(txns, writers, order, Objects.requireNonNull(reads)).ordering();
    }

    /**
     * Judges without the keys of values that were written twice. A violation on the other keys
     * remains one.
     */
    private Map<Promise, Verdict> judgeWithoutRepeats(LevelMap map) {
        Verdict doubt = Verdict.unknown(repeatedValueText(writers.repeated()));
        boolean read = IntStream.range(0, txns.operations())
                .anyMatch(i -> !txns.writes(i)
                        && writers.doubtful().get(txns.key(i))
                        && txns.ok(writers.owner(i)));
        new IsolationJudge(withLists.without(writers.doubtful()), budget, story::number)
                .judge(map)
                .forEach((level, verdict) -> verdicts.put(
                        level, read && verdict.status() != Status.INVALID ? doubt : verdict));
        return verdicts;
    }

    /**
     * Searches for an order of writes that the strongest level allows, then the next one. Such an
     * order also satisfies all weaker levels.
     *
     * @return the strongest level that holds; null if none was found
     */
    private @Nullable Promise settle(OrderSearch search, LevelMap map) {
        if (anomalies.breakAny(map)) {
            return null;
        }
        for (Level level : map.levels()) {
            Isolation isolation = Isolation.of(level.promise());
            if (!Ordering.searches(isolation.forbids()) || search.decides(isolation)) {
                Verdict verdict = search.judge(isolation);
                if (verdict == null) {
                    return level.promise();
                }
                searchVerdicts.put(level.promise(), verdict);
            }
        }
        return null;
    }

    /** The levels that the components of the graph alone show to be satisfied. */
    private static List<Promise> satisfiedLevels(Ordering ordering, LevelMap map) {
        return map.levels().stream()
                .map(level -> Isolation.of(level.promise()))
                .filter(ordering::free)
                .map(Isolation::promise)
                .toList();
    }

    private Verdict judge(Isolation level, LevelMap map) {
        Promise promise = level.promise();
        for (Anomaly anomaly : anomalies.all()) {
            if (anomaly.what().breaks().contains(promise)) {
                return story.of(anomaly);
            }
        }
        Optional<Promise> broken = map.brokenBelow(verdicts, promise);
        if (broken.isPresent()) {
            Verdict cause = Objects.requireNonNull(verdicts.get(broken.get()));
            Verdict ownVerdict = searchVerdicts.get(promise);
            if (ownVerdict != null && isShorter(ownVerdict, cause)) {
                return ownVerdict;
            }
            return LevelMap.includesBroken(broken.get(), cause);
        }
        boolean follows = satisfied.stream()
                .anyMatch(other -> other.equals(promise) || map.implied(other).contains(promise));
        if (follows) {
            return kept(level);
        }
        DependencyCycle cycle = ordering == null ? null : ordering.forbidden(level, budget);
        if (ordering != null && cycle == null && !ordering.exhausted()) {
            return kept(level);
        }
        if (search == null) {
            return cycle == null
                    ? Verdict.unknown("The search for a forbidden cycle took more than " + budget
                            + " steps; --budget gives it more.")
                    : shortest(level, cycle, Objects.requireNonNull(ordering));
        }
        Verdict verdict = searchVerdicts.containsKey(promise)
                ? searchVerdicts.get(promise)
                : search.judge(level);
        return verdict == null ? kept(level) : verdict;
    }

    /**
     * The proof with the fewest transactions. The graph leads from a missed write only to the next
     * one, so its shortest cycle may be longer than that.
     */
    private Verdict shortest(Isolation level, DependencyCycle cycle, Ordering ordering) {
        Verdict whole = story.of(cycle);
        VersionChain versions = Objects.requireNonNull(this.versions);
        ReadSources reads = Objects.requireNonNull(this.reads);
        int[] few = new Neighbours(txns, writers, reads, versions, ordering).few(level, cycle);
        if (cycle.size() == 2 || few.length > OrderSearch.FEW) {
            return whole;
        }
        Verdict smaller = new ContradictingWrites(
                        txns,
                        writers,
                        reads,
                        story,
                        level,
                        some -> new VersionOrderProblem(
                                txns,
                                versions,
                                versions::end,
                                reads,
                                ordering.graph(),
                                some,
                                new BitSet()))
                .explained(few);
        return isShorter(smaller, whole) ? smaller : whole;
    }

    /** Whether a proof needs fewer transactions than another one. */
    private static boolean isShorter(Verdict verdict, Verdict other) {
        return verdict.status() == Status.INVALID
                && verdict.evidence().size() < other.evidence().size();
    }

    /**
     * Whether an order of writes that is at hand satisfies a level and gives the lists of mixed
     * objects.
     */
    private boolean explainsLists(Isolation level) {
        VersionChain first = Objects.requireNonNull(versions);
        return Stream.of(first, search == null ? first : search.arranged())
                .filter(order -> order.allSure() && mixed.explainedBy(order, writers))
                .map(this::ordering)
                .anyMatch(order -> order.forbidden(level, budget) == null && !order.exhausted());
    }

    private Verdict kept(Isolation level) {
        if (mixed.any() && !explainsLists(level)) {
            return Verdict.unknown("Transactions both write and append to an object. No order was"
                    + " found that gives the lists that they read, and none that is certain"
                    + " contradicts this level.");
        }
        boolean related = ordering == null
                ? Objects.requireNonNull(search).related()
                : ordering.graph().dataEdges() > 0;
        // The order of a session relates transactions even if none of them wrote.
        if (related && IntStream.range(0, txns.operations()).anyMatch(txns::writes)) {
            return Verdict.valid("There is no forbidden cycle.");
        }
        return Objects.requireNonNull(reads).afterOwnWrite()
                        && Phenomenon.INTERNAL.violates(level.promise())
                ? Verdict.valid("Every transaction read its own writes.")
                : Verdict.untested(
                        "No transaction read, missed or overwrote anything of another one.");
    }
}
