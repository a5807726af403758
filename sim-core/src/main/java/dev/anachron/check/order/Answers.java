package dev.anachron.check.order;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Which changes an answer certainly includes, and which it certainly lacks. */
final class Answers {
    /** The answers without the ambiguous ones. Two guarantees share them. */
    static final Dependencies.Derivation<Answers> CERTAIN = on -> new Answers(on, null);

    private static final int[] NOTHING = {};

    private final Dependencies on;
    private final @Nullable AmbiguousAnswers ambiguous;
    private final int[][] included;
    private final int[][] saw;

    /** By change, one more than the last read that was marked and shows it. */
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
    Answers(Dependencies on, @Nullable AmbiguousAnswers ambiguous) {
        this.on = on;
        this.ambiguous = ambiguous;
        this.included = new int[on.size()][];
        this.saw = new int[on.size()][];
        this.shownBy = new int[on.size()];
        this.unique = new Boolean[on.size()];
        Arrays.fill(included, NOTHING);
        if (on.knowledge().byStore()) {
            indexValues();
        }
        if (on.versionsGiveSums()) {
            for (int i = 0; i < on.storeBefore.length; i++) {
                if (!on.isRegister(on.object(on.storeAfter[i]))) {
                    include(on.storeBefore[i], on.storeAfter[i]);
                }
            }
        }
        int[] knownTo = new int[on.size()];
        for (int[] chain : on.chains()) {
            for (int operation : chain) {
                saw[operation] = firstSeen(seen(operation), on.chain(operation) + 1, knownTo);
            }
        }
    }

    private void indexValues() {
        for (Operation operation : on.history().operations()) {
            Value left = operation.outcome() == Outcome.FAIL ? null : Effect.of(operation);
            if (left != null) {
                byValue.computeIfAbsent(
                                List.of(operation.command().key(), left), _ -> new ArrayList<>(1))
                        .add(operation);
            }
        }
    }

    private void include(int earlier, int later) {
        included[later] = Arrays.copyOf(included[later], included[later].length + 1);
        included[later][included[later].length - 1] = earlier;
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

    /** Whether an operation is a read, or a change that tells its client what it found. */
    static boolean reads(Dependencies on, int index) {
        Command command = on.operation(index).command();
        return on.operation(index).isRead()
                || command instanceof Command.Dequeue
                || (command.conditional() && on.isChange(index));
    }

    private int[] seen(int index) {
        Operation operation = on.operation(index);
        int source = on.source(index);
        if (!reads(on, index)) {
            return NOTHING;
        } else if (source >= 0) {
            return certain(index) ? new int[] {source} : NOTHING;
        } else if (source == Source.UNKNOWN && ambiguous != null) {
            return ambiguous.saw(index);
        } else if (operation.command() instanceof Command.Dequeue) {
            return Value.isEmpty(operation.value()) ? NOTHING : included[index];
        }
        return on.shown(index);
    }

    /** A replica that never had an object answers like one that has forgotten its deletion. */
    private boolean certain(int read) {
        Operation operation = on.operation(read);
        Version version = operation.version();
        return !on.knowledge().byStore()
                || !operation.isRead()
                || unique(read)
                || (!version.equals(Version.NONE)
                        && version.equals(on.operation(on.source(read)).version()));
    }

    private List<Operation> leaving(Operation read) {
        return byValue.getOrDefault(
                List.of(read.command().key(), Effect.found(read.value())), List.of());
    }

    private boolean unique(int index) {
        Boolean known = unique[index];
        if (known == null) {
            Operation read = on.operation(index);
            known = !Value.isEmpty(read.value()) && leaving(read).size() == 1;
            unique[index] = known;
        }
        return known;
    }

    /** The changes that an operation saw, except those that its client had seen before. */
    int[] saw(int operation) {
        return saw[operation];
    }

    /** The changes of a counter, a list or a set on whose result the store applied this one. */
    int[] includedIn(int change) {
        return included[change];
    }

    /** Whether only one change of a register can have left the value that a read returned. */
    boolean namesOneChange(int read) {
        return on.source(read) >= 0
                && on.isRegister(on.object(read))
                && (!on.knowledge().byStore() || unique(read));
    }

    /**
     * What a read lacks; null if it may include everything.
     *
     * @param due the changes of its object that it must include
     */
    @Nullable
    Lack lack(int read, int[] due) {
        int source = on.source(read);
        if (source == Source.UNKNOWN && ambiguous != null) {
            return ambiguous.lack(read, due);
        }
        for (int change : on.shown(read)) {
            shownBy[change] = read + 1;
        }
        for (int change : due) {
            if (on.shows(read) ? shownBy[change] != read + 1 : older(read, change)) {
                return new Lack(new int[] {change}, source >= 0 ? new int[] {source} : NOTHING);
            }
        }
        return null;
    }

    private boolean older(int read, int change) {
        int source = on.source(read);
        boolean older = source == Source.INITIAL
                || (source >= 0 && (on.madeBefore(source, change) || on.reversed(change, source)));
        return older && !looksNewer(read, change);
    }

    /** A client cannot notice an old version if a change that is new enough left the same value. */
    private boolean looksNewer(int index, int change) {
        Operation read = on.operation(index);
        List<Operation> same =
                on.knowledge().byStore() && !unique(index) ? leaving(read) : List.of();
        int called = BinarySearch.firstIndex(
                same, operation -> operation.invokedNanos() > read.returnedNanos());
        for (int at = called - 1; at >= 0; at--) {
            if (!on.keptBefore(same.get(at), on.operation(change))) {
                return true;
            }
        }
        return false;
    }
}
