package dev.anachron.check.lost;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.Effect;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Compares the last read of an object with the changes that it should show. It finds the changes
 * that the read lacks, removed items that are back, and by how much a counter is off. If a run has
 * final reads, each of them counts. An overwrite is a write or deletion of the whole object.
 */
public final class LastRead {
    private static final Question<List<LastRead>> QUESTION =
            run -> run.byObject().stream().flatMap(object -> find(object, run)).toList();

    private final Operation read;
    final ObjectKind kind;
    private final List<Operation> changes;
    private final List<Operation> overwrites;

    /** The acknowledged overwrites that ended before the read began, and began last. */
    private final List<Operation> replacing;

    /** The overwrites that ended last. A change that follows these follows all overwrites. */
    private final List<Operation> endingLast;

    /** By item, the insertions that were {@link #perhapsDone}, in the order of invocation. */
    private final Map<Value, List<Operation>> insertions = new LinkedHashMap<>();

    private final Set<Value> removed = new LinkedHashSet<>();

    /**
     * Indexes the changes, since each of them is compared with the others.
     *
     * @param changes those that added something or removed it
     * @param overwrites those that may have replaced the whole object before the read returned
     * @param sparesUnseen whether an overwrite may have left changes that its node had not seen
     */
    private LastRead(
            Operation read,
            ObjectKind kind,
            List<Operation> changes,
            List<Operation> overwrites,
            Predicate<Operation> sparesUnseen) {
        this.read = read;
        this.kind = kind;
        this.changes = changes;
        this.overwrites = overwrites;
        this.replacing = latest(
                overwrites.stream()
                        .filter(overwrite -> overwrite.ok()
                                && overwrite.precedes(read)
                                && !sparesUnseen.test(overwrite))
                        .toList(),
                Operation::invokedNanos);
        this.endingLast = latest(overwrites, Operation::latestEffectNanos);
        perhapsDone().forEach(this::index);
    }

    private static List<Operation> latest(List<Operation> all, ToLongFunction<Operation> nanos) {
        long last = all.stream().mapToLong(nanos).max().orElse(0);
        return all.stream()
                .filter(operation -> nanos.applyAsLong(operation) == last)
                .toList();
    }

    private void index(Operation change) {
        if (change.command() instanceof Command.Insert insert) {
            insertions.computeIfAbsent(insert.item(), _ -> new ArrayList<>(1)).add(change);
        } else if (change.command() instanceof Command.Remove remove) {
            removed.add(remove.item());
        }
    }

    public Operation read() {
        return read;
    }

    List<Operation> changes() {
        return changes;
    }

    List<Operation> overwrites() {
        return overwrites;
    }

    /** The one choice of the reads by which losses are judged and counted. */
    public static List<LastRead> of(Dossier run) {
        return run.answer(QUESTION);
    }

    private static Stream<LastRead> find(History object, Dossier run) {
        List<Operation> reads = new ArrayList<>();
        List<Operation> changes = new ArrayList<>();
        List<Operation> overwrites = new ArrayList<>();
        for (Operation operation : object.operations()) {
            if (operation.ok() && operation.isRead()) {
                if (!reads.isEmpty() && !run.history().isFinal(reads.getFirst())) {
                    reads.clear();
                }
                reads.add(operation);
            } else if (Effect.ifDone(operation.command()) == null
                    && !operation.command().readsOnly()) {
                changes.add(operation);
            } else if (operation.mayChange()) {
                overwrites.add(operation);
            }
        }
        // If every change has failed, a read can still show one of them.
        ObjectKind kind = object.operations().stream().anyMatch(Operation::mayChange)
                ? run.kind(object)
                : ObjectKind.ofCommands(changes.stream().map(Operation::command));
        if (kind instanceof ObjectKind.Mixed) {
            overwrites.clear();
        }
        if (!(kind instanceof ObjectKind.Counter
                || kind instanceof ObjectKind.ItemSet
                || kind.appends())) {
            changes.clear();
        }
        Predicate<Operation> sparesUnseen = operation -> kind instanceof ObjectKind.Counter
                && operation.command() instanceof Command.Delete
                && run.history().circumstances().leaderless();
        return reads.stream()
                .map(read -> new LastRead(
                        read,
                        kind,
                        changes,
                        overwrites.stream()
                                .filter(overwrite -> !read.precedes(overwrite))
                                .toList(),
                        sparesUnseen));
    }

    /**
     * The changes that were acknowledged before the read was called, and that nothing can have
     * overwritten.
     */
    private Stream<Operation> certainlyDone() {
        return changes.stream()
                .filter(change -> change.ok()
                        && change.precedes(read)
                        && endingLast.stream().allMatch(overwrite -> overwrite.precedes(change)));
    }

    /**
     * The changes that may have taken effect before the read returned, and that nothing has
     * certainly overwritten.
     */
    private Stream<Operation> perhapsDone() {
        return changes.stream()
                .filter(change -> change.outcome() != Outcome.FAIL
                        && !read.precedes(change)
                        && !isReplaced(change));
    }

    private boolean isReplaced(Operation change) {
        return replacing.stream().anyMatch(change::precedes);
    }

    /**
     * The acknowledged changes that the read lacks. A sum does not tell which, so its last addition
     * represents them.
     */
    Stream<Operation> lacked() {
        if (isCounter()) {
            boolean empty = read.value().equals(Value.NIL);
            return certainlyDone()
                    .filter(operation -> empty || Operations.delta(operation) > 0)
                    .reduce((_, later) -> later)
                    .filter(operation -> empty || shortfall() > 0)
                    .stream();
        } else if (!changes.isEmpty()) {
            return certainlyDone().filter(this::lacksItem);
        }
        List<Value> values = Value.siblings(read.value());
        return overwrites.stream()
                .filter(overwrite -> overwrite.ok() && overwrite.precedes(read))
                .max(Comparator.comparingLong(Operation::invokedNanos))
                .filter(latest -> overwrites.stream()
                        .noneMatch(overwrite -> !overwrite.precedes(latest)
                                && values.contains(Effect.of(overwrite))))
                .stream();
    }

    boolean lacksItem(Operation change) {
        if (change.command() instanceof Command.Append append) {
            return !Value.hasAppended(read.value(), append.item());
        }
        return change.command() instanceof Command.Insert insert
                && !has(insert.item())
                && !removed.contains(insert.item());
    }

    /** The acknowledged removals whose items the read has. */
    Stream<Operation> undoneRemovals() {
        return certainlyDone()
                .filter(change -> change.command() instanceof Command.Remove remove
                        && has(remove.item())
                        && !mayBeInsertedAfter(remove.item(), change));
    }

    /** Goes backwards, since a late insertion is the likeliest to follow. */
    private boolean mayBeInsertedAfter(Value item, Operation removal) {
        List<Operation> all = insertions.getOrDefault(item, List.of());
        for (int at = all.size() - 1; at >= 0; at--) {
            if (!all.get(at).precedes(removal)) {
                return true;
            }
        }
        return false;
    }

    private boolean has(Value item) {
        return SetItems.has(read.value(), item);
    }

    public boolean isCounter() {
        return kind instanceof ObjectKind.Counter;
    }

    /** By how much a counter is below its least possible sum. */
    public long shortfall() {
        return excess(-1);
    }

    /** By how much a counter is above its greatest possible sum. */
    public long surplus() {
        return excess(1);
    }

    /** Whether each counter has one right sum, which an addition of unknown outcome prevents. */
    public static boolean sumsAreKnown(Dossier run) {
        return of(run).stream()
                .filter(LastRead::isCounter)
                .allMatch(last -> last.extremeSum(1) == -last.extremeSum(-1));
    }

    private long excess(int sign) {
        return isCounter() ? Math.max(0, sign * sum(read) - extremeSum(sign)) : 0;
    }

    /**
     * With sign 1 the greatest possible sum, with -1 the least one negated. A sum starts from any
     * write that was not certainly replaced.
     */
    private long extremeSum(int sign) {
        boolean unwritten = overwrites.stream()
                .noneMatch(overwrite -> overwrite.ok() && overwrite.precedes(read));
        long start = overwrites.stream()
                .filter(overwrite -> !isReplaced(overwrite))
                .mapToLong(overwrite -> sign * Operations.number(Effect.of(overwrite)))
                .reduce(unwritten ? 0 : Long.MIN_VALUE, Math::max);
        return start
                + perhapsDone()
                        .mapToLong(operation -> Math.max(0, sign * Operations.delta(operation)))
                        .sum()
                + certainlyDone()
                        .mapToLong(operation -> Math.min(0, sign * Operations.delta(operation)))
                        .sum();
    }

    /** Of a counter's siblings the greatest counts, since the store goes on from that one. */
    static long sum(Operation read) {
        return Value.siblings(read.value()).stream()
                .mapToLong(Operations::number)
                .max()
                .orElse(0);
    }

    /**
     * Each counter counts by its worst read, so that the order of the replicas does not matter;
     * {@code NaN} if none was read.
     */
    public static double sumOfCounters(Dossier run, ToLongFunction<LastRead> number) {
        Map<String, Long> worst = new LinkedHashMap<>();
        of(run).stream()
                .filter(LastRead::isCounter)
                .forEach(last -> worst.merge(
                        last.read.command().key(), number.applyAsLong(last), Math::max));
        return worst.isEmpty()
                ? Double.NaN
                : worst.values().stream().mapToLong(Long::longValue).sum();
    }
}
