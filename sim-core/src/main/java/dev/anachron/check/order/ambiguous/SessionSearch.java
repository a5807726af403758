package dev.anachron.check.order.ambiguous;

import dev.anachron.base.Value;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.order.ambiguous.search.Growth;
import dev.anachron.check.order.ambiguous.search.Serialization;
import dev.anachron.check.order.ambiguous.shortcut.OwnAdditions;
import dev.anachron.check.order.ambiguous.shortcut.UniqueItems;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.verdict.LaterChanges;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Judges a session guarantee if answers do not tell which changes they include. It first looks for
 * a <i>view</i> per session: one order of all changes that explains the session's reads. That
 * proves the guarantee, and usually exists. But a view demands more than any single guarantee: its
 * reads include each other, and keep the order of every writer. So if there is none, each object is
 * searched again with only the demands of the guarantee.
 *
 * <p>If the view were required, one missing change would break all four guarantees.
 */
public final class SessionSearch {
    /**
     * The steps of each search. The contents of objects show most breaches at once, and a search
     * finds others only in short histories.
     */
    private static final long STEPS = 10_000;

    /** The operations in all serializations together, which bounds the time for long histories. */
    private static final long MAX_OPERATIONS = 100_000;

    private static final Verdict EXPLAINED =
            Verdict.valid("For every read, some allowed changes give its answer.");

    /**
     * Whether each session has a view in the order of all writers. Two guarantees share this
     * search.
     */
    private static final Dependencies.Derivation<Verdict> BY_WRITERS = deps ->
            new Serializations(AmbiguousReads.STEPS).all(Serialization.ofWrites(deps.whole()));

    private final Guarantee guarantee;
    private long operationsLeft = MAX_OPERATIONS;

    private boolean undecided;

    private SessionSearch(Guarantee guarantee) {
        this.guarantee = guarantee;
    }

    /** Tries to settle an open verdict, as {@link AmbiguousReads#settle} does for other models. */
    public static Verdict settle(
            Dependencies deps, Verdict first, @Nullable String doubt, Guarantee guarantee) {
        if (first.status() != Status.UNKNOWN) {
            return first;
        }
        Verdict byViews = AmbiguousReads.settleBy(deps, first, doubt, () -> switch (guarantee) {
            case MONOTONIC_READS, READ_YOUR_WRITES ->
                deps.history().byKey().values().stream()
                                .allMatch(history -> provenBySums(history, guarantee))
                        ? EXPLAINED
                        : new Serializations(STEPS).all(guarantee.views(deps.whole()));
            case MONOTONIC_WRITES, WRITTEN_VALUES -> deps.shared(BY_WRITERS);
        });
        return byViews.status() != Status.INVALID
                        || IntStream.range(0, deps.objects()).allMatch(deps::isRegister)
                ? byViews
                : new SessionSearch(guarantee).judge(deps.history(), byViews.evidence());
    }

    private static boolean provenBySums(History object, Guarantee guarantee) {
        return guarantee == Guarantee.READ_YOUR_WRITES && OwnAdditions.explainReads(object);
    }

    /** Whether a verdict names answers that may be wrong, so that versions cannot overrule it. */
    public static boolean contests(Verdict verdict) {
        return verdict.status() == Status.INVALID || !verdict.evidence().isEmpty();
    }

    private Verdict judge(History history, List<Evidence> unexplained) {
        for (History object : history.byKey().values()) {
            Verdict broken = provenBySums(object, guarantee)
                    ? null
                    : judgeObject(Dependencies.whole(object));
            if (broken != null) {
                return broken;
            }
        }
        return !undecided
                ? EXPLAINED
                : new Verdict(
                        Status.UNKNOWN,
                        "Undecided: no single order of the changes explains the answers, and the"
                                + " changes that each read saw were not found.",
                        unexplained,
                        true);
    }

    private @Nullable Verdict judgeObject(Dependencies object) {
        if (object.size() == 0 || object.knowledge().shown()) {
            return null; // needs no search, and was judged before
        } else if (object.isRegister(0)) {
            return byViews(object);
        } else if (guarantee != Guarantee.MONOTONIC_WRITES
                && ItemHistories.isSet(object.history(), object.kind(0))) {
            return byItems(object);
        }
        return byReads(object);
    }

    private @Nullable Verdict byReads(Dependencies object) {
        Serializations search = new Serializations(STEPS);
        for (int client = 0; client < object.clientOrder().clients(); client++) {
            int[] reads = object.reads(client);
            Verdict broken = reads.length == 0 ? null : judgeReads(object, reads, search);
            if (broken != null) {
                return broken;
            }
        }
        return null;
    }

    private @Nullable Verdict byViews(Dependencies part) {
        operationsLeft -= (long) part.size() * part.clientOrder().clients();
        return breachOrNull(
                operationsLeft < 0
                        ? Serializations.OPEN
                        : new Serializations(STEPS).all(guarantee.views(part)));
    }

    private @Nullable Verdict byItems(Dependencies set) {
        for (Map.Entry<Value, List<Operation>> item : ItemHistories.of(set).entrySet()) {
            Dependencies part = Dependencies.whole(set.history().with(item.getValue()));
            Verdict broken = byViews(part);
            if (broken != null && guarantee == Guarantee.READ_YOUR_WRITES) {
                broken = byReads(part); // a view relates reads, which this guarantee does not
            }
            if (broken != null) {
                return ItemHistories.breach(set, item.getKey(), broken.evidence());
            }
        }
        return null;
    }

    /**
     * Only monotonic reads relates reads to each other, so other breaches must show in a single
     * one.
     */
    private @Nullable Verdict judgeReads(Dependencies object, int[] reads, Serializations search) {
        operationsLeft -= cost(object);
        Verdict together = operationsLeft < 0
                ? Serializations.OPEN
                : search.find(LeastOrder.of(object, guarantee, reads));
        if (together.status() != Status.INVALID || reads.length == 1) {
            return breachOrNull(together);
        }
        if (guarantee == Guarantee.MONOTONIC_READS && overlap(object, reads)) {
            return judgeSequences(object, reads, search);
        } else if (guarantee == Guarantee.MONOTONIC_READS) {
            if (!Growth.of(object.kind(0))
                    .gainsInTheMiddle(Arrays.stream(reads)
                            .mapToObj(read -> object.operation(read).value())
                            .toList())) {
                return together;
            }
            undecided = true; // a serialization can only append, so it refutes nothing here
        }
        int half = reads.length / 2;
        Verdict early = judgeReads(object, Arrays.copyOf(reads, half), search);
        return early != null
                ? early
                : judgeReads(object, Arrays.copyOfRange(reads, half, reads.length), search);
    }

    private static boolean overlap(Dependencies deps, int[] reads) {
        return IntStream.range(1, reads.length)
                .anyMatch(at -> !LaterChanges.isLater(deps, reads[at], reads[at - 1]));
    }

    /**
     * Overlapping reads need not include each other, so only a sequence of reads can show a breach.
     * Each read is tried in one of these.
     */
    private @Nullable Verdict judgeSequences(
            Dependencies object, int[] reads, Serializations search) {
        BitSet tried = new BitSet();
        for (int start = 0; start < reads.length && operationsLeft >= 0; start++) {
            if (tried.get(start)) {
                continue;
            }
            Deque<Integer> sequence = new ArrayDeque<>(List.of(reads[start]));
            for (int at = start - 1; at >= 0; at--) {
                if (LaterChanges.isLater(object, sequence.getFirst(), reads[at])) {
                    sequence.addFirst(reads[at]);
                }
            }
            for (int at = start + 1; at < reads.length; at++) {
                if (LaterChanges.isLater(object, reads[at], sequence.getLast())) {
                    sequence.addLast(reads[at]);
                    tried.set(at);
                }
            }
            Verdict broken =
                    judgeReads(object, sequence.stream().mapToInt(i -> i).toArray(), search);
            if (broken != null) {
                return broken;
            }
        }
        // A list tells how often it has each item, and these numbers were compared before.
        undecided |= operationsLeft < 0 || Growth.of(object.kind(0)) != Growth.LIST;
        return null;
    }

    /** The time of {@link UniqueItems} is cubic, so a long history of a set gets few tries. */
    private static long cost(Dependencies object) {
        long size = object.size();
        return ItemHistories.isSet(object.history(), object.kind(0))
                ? size + size * size * size / 250_000
                : size;
    }

    private @Nullable Verdict breachOrNull(Verdict verdict) {
        undecided |= verdict.status() == Status.UNKNOWN;
        return verdict.status() == Status.INVALID ? verdict : null;
    }
}
