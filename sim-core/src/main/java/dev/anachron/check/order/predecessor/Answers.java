package dev.anachron.check.order.predecessor;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Effect;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.dependency.Source;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells {@link Propagation} which changes the answer of a read certainly includes, and which it
 * certainly lacks.
 */
final class Answers {
    /**
     * An instance that ignores ambiguous answers. Monotonic writes and writes follow reads share
     * it.
     */
    static final Dependencies.Derivation<Answers> CERTAIN = deps -> new Answers(deps, null);

    private static final int[] NOTHING = {};

    private final Dependencies deps;
    private final @Nullable AmbiguousAnswers ambiguous;
    private final int[][] appliedBefore;
    private final int[][] newlySeen;

    /**
     * By change, 1 + the number of the last read that {@link #lack} examined and that shows it; 0
     * for none.
     */
    private final int[] shownBy;

    /** By operation, whether only one change can have left its value; null until that is asked. */
    private final @Nullable Boolean[] unique;

    /** By object and value, the changes that may have left it, in the order of their invocation. */
    private final Map<List<Object>, List<Operation>> byValue = new LinkedHashMap<>();

    /**
     * Examines the answers of a history.
     *
     * @param ambiguous examines those that do not tell which changes they saw; null to ignore them
     */
    Answers(Dependencies deps, @Nullable AmbiguousAnswers ambiguous) {
        this.deps = deps;
        this.ambiguous = ambiguous;
        this.appliedBefore = new int[deps.size()][];
        this.newlySeen = new int[deps.size()][];
        this.shownBy = new int[deps.size()];
        this.unique = new Boolean[deps.size()];
        Arrays.fill(appliedBefore, NOTHING);
        if (deps.knowledge().byStore()) {
            indexValues();
        }
        if (deps.versionsGiveSums()) {
            for (int i = 0; i < deps.storeBefore.length; i++) {
                if (!deps.isRegister(deps.object(deps.storeAfter[i]))) {
                    include(deps.storeBefore[i], deps.storeAfter[i]);
                }
            }
        }
        int[] knownTo = new int[deps.size()];
        for (int[] chain : deps.chains()) {
            for (int operation : chain) {
                newlySeen[operation] =
                        firstSeen(changesSeen(operation), deps.chain(operation) + 1, knownTo);
            }
        }
    }

    private void indexValues() {
        for (Operation operation : deps.history().operations()) {
            Value left = operation.outcome() == Outcome.FAIL ? null : Effect.of(operation);
            if (left != null) {
                byValue.computeIfAbsent(
                                List.of(operation.command().key(), left), _ -> new ArrayList<>(1))
                        .add(operation);
            }
        }
    }

    private void include(int earlier, int later) {
        appliedBefore[later] = Arrays.copyOf(appliedBefore[later], appliedBefore[later].length + 1);
        appliedBefore[later][appliedBefore[later].length - 1] = earlier;
    }

    private static int[] firstSeen(int[] changes, int reader, int[] knownTo) {
        int[] fresh = new int[changes.length];
        int count = 0;
        for (int change : changes) {
            if (knownTo[change] != reader) {
                knownTo[change] = reader;
                fresh[count++] = change;
            }
        }
        return count == 0 ? NOTHING : Arrays.copyOf(fresh, count);
    }

    private int[] changesSeen(int index) {
        Operation operation = deps.operation(index);
        int source = deps.source(index);
        if (!deps.observes(index)) {
            return NOTHING;
        } else if (source >= 0) {
            return sourceIsCertain(index) ? new int[] {source} : NOTHING;
        } else if (source == Source.UNKNOWN && ambiguous != null) {
            return ambiguous.saw(index);
        } else if (operation.command() instanceof Command.Dequeue) {
            return Value.isEmpty(operation.value()) ? NOTHING : appliedBefore[index];
        }
        return deps.shown(index);
    }

    /**
     * Whether a read certainly saw its source. A read of nothing may not have: the replica may
     * never have had the object.
     */
    private boolean sourceIsCertain(int read) {
        Operation operation = deps.operation(read);
        Version version = operation.version();
        return !deps.knowledge().byStore()
                || !operation.isRead()
                || hasUniqueValue(read)
                || (!version.equals(Version.NONE)
                        && version.equals(deps.operation(deps.source(read)).version()));
    }

    private List<Operation> producersOf(Operation read) {
        return byValue.getOrDefault(
                List.of(read.command().key(), Effect.found(read.value())), List.of());
    }

    private boolean hasUniqueValue(int index) {
        Boolean known = unique[index];
        if (known == null) {
            Operation read = deps.operation(index);
            known = !Value.isEmpty(read.value()) && producersOf(read).size() == 1;
            unique[index] = known;
        }
        return known;
    }

    /** The changes that an operation saw, except those that its client had seen before. */
    int[] saw(int operation) {
        return newlySeen[operation];
    }

    /** The changes of a counter, a list or a set on whose result the store applied this one. */
    int[] includedIn(int change) {
        return appliedBefore[change];
    }

    /** Whether only one change of a register can have left the value that a read returned. */
    boolean namesOneChange(int read) {
        return deps.source(read) >= 0
                && deps.isRegister(deps.object(read))
                && (!deps.knowledge().byStore() || hasUniqueValue(read));
    }

    /**
     * What a read lacks; null if it may include everything.
     *
     * @param due the changes of its object that it must include
     */
    @Nullable
    Lack lack(int read, int[] due) {
        int source = deps.source(read);
        if (source == Source.UNKNOWN && ambiguous != null) {
            return ambiguous.lack(read, due);
        }
        for (int change : deps.shown(read)) {
            shownBy[change] = read + 1;
        }
        for (int change : due) {
            if (deps.shows(read) ? shownBy[change] != read + 1 : returnedOlder(read, change)) {
                return new Lack(new int[] {change}, source >= 0 ? new int[] {source} : NOTHING);
            }
        }
        return null;
    }

    private boolean returnedOlder(int read, int change) {
        int source = deps.source(read);
        boolean older = source == Source.INITIAL
                || (source >= 0
                        && (deps.madeBefore(source, change) || deps.reversed(change, source)));
        return older && !looksNewer(read, change);
    }

    /**
     * Whether a change that is not older than this one left the value read, so that the client
     * cannot notice an old version.
     */
    private boolean looksNewer(int index, int change) {
        Operation read = deps.operation(index);
        List<Operation> same = deps.knowledge().byStore() && !hasUniqueValue(index)
                ? producersOf(read)
                : List.of();
        int called = BinarySearch.firstIndex(
                same, operation -> operation.invokedNanos() > read.returnedNanos());
        for (int at = called - 1; at >= 0; at--) {
            if (!deps.keptBefore(same.get(at), deps.operation(change))) {
                return true;
            }
        }
        return false;
    }
}
