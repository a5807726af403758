package dev.anachron.check.linearizability;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.LongTable;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.SingleCopy;
import dev.anachron.check.order.ambiguous.search.Growth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets the search apply calls to an object's state with ints only. It numbers each distinct state
 * and each effect (a command with its answer), and caches the result of each step of the {@link
 * SingleCopy} model.
 */
final class Effects {
    /** No state: the object cannot have given this answer. */
    static final int IMPOSSIBLE = -1;

    private static final int NOT_TRIED = -2;
    private static final int FEW = 8;
    /**
     * The steps of an effect are in an array as long as the states before them are not further
     * apart than this.
     */
    private static final int ARRAY_SPAN = 1 << 10;

    /**
     * Only states of this size count against the memory budget. The number of configurations limits
     * smaller ones well enough.
     */
    private static final int LARGE_BYTES = 1 << 10;

    /**
     * The cache of distant steps ends here, at about 100 megabytes. Further ones are computed each
     * time.
     */
    private static final int DISTANT_AT_MOST = 4_000_000;

    /** Comparing items takes less time than copying and hashing them. */
    private static final int COMPARES_PER_COPY = 8;

    private long bytes;
    private long work;

    /** Represents the states as bits if the object is a set; otherwise null. */
    private final @Nullable SetStates set;

    private final ObjectKind kind;
    private final Observed observed;
    private final boolean growing;
    private final Map<Value, Integer> stateNumbers = new LinkedHashMap<>();
    private final List<Value> states = new ArrayList<>();
    private final Map<Effect, Integer> effectNumbers = new LinkedHashMap<>();
    private final List<Effect> effects = new ArrayList<>();
    /**
     * The cache: {@code steps[effect][state - firstState[effect]]} is the state after the effect.
     */
    private int[][] steps = new int[8][];

    private int[] firstState = new int[8];
    /**
     * The states after steps from all other states, plus one, by effect and state before. The
     * search for an order of a queue meets millions of states, and tries each effect in a few of
     * them.
     */
    private final LongTable distantSteps = new LongTable();

    /** The effect of a call; equal ones have one number. */
    private record Effect(Command command, @Nullable Value result, boolean observes) {
        /** Whether the new state does not depend on the old one. */
        boolean blind() {
            return command instanceof Command.Write || command instanceof Command.Delete;
        }

        /** Written out, since Java starts a record's own methods slowly. */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Effect effect
                    && command.equals(effect.command)
                    && Objects.equals(result, effect.result)
                    && observes == effect.observes;
        }

        @Override
        public int hashCode() {
            return 31 * command.hashCode() + Objects.hashCode(result);
        }
    }

    /** Prepares the effects of these calls, and of the same calls without their outcomes. */
    Effects(List<Call> calls) {
        this.kind = Call.kind(calls);
        this.observed = Observed.by(kind, calls);
        this.growing = Growth.of(kind) == Growth.SUM;
        this.set = SetStates.of(calls);
    }

    /**
     * Whether there are only reads and additions of numbers that are not negative, so that the
     * value never decreases.
     */
    boolean growing() {
        return growing;
    }

    /** The number of a call's effect. */
    int effect(Call call) {
        Effect effect = new Effect(call.command(), call.result(), call.observes());
        Integer known = effectNumbers.putIfAbsent(effect, effects.size());
        if (known != null) {
            return known;
        }
        effects.add(effect);
        if (set != null) {
            set.add(call.command(), call.result());
        }
        if (effects.size() > steps.length) {
            steps = Arrays.copyOf(steps, 2 * steps.length);
            firstState = Arrays.copyOf(firstState, steps.length);
        }
        steps[effects.size() - 1] = new int[0];
        return effects.size() - 1;
    }

    int count() {
        return effects.size();
    }

    boolean observes(int effect) {
        return effects.get(effect).observes();
    }

    boolean blind(int effect) {
        return effects.get(effect).blind();
    }

    /** The number of a state. A search of a set can only start from nil. */
    @SuppressWarnings("ReferenceEquality") // only saves looking up what is the very same
    int state(Value value) {
        if (set != null) {
            return SetStates.UNWRITTEN;
        }
        for (int i = 0; i < Math.min(states.size(), FEW); i++) {
            if (states.get(i) == value) {
                return i;
            }
        }
        Value seen = observed.asSeen(value);
        Integer known = stateNumbers.putIfAbsent(seen, states.size());
        if (known != null) {
            return known;
        }
        states.add(seen);
        bytes += bytes(seen) < LARGE_BYTES ? 0 : bytes(seen);
        return states.size() - 1;
    }

    /** The memory of the large states, each of which is a copy of a whole collection or text. */
    long bytes() {
        return set == null ? bytes : set.bytes();
    }

    /** The number of items that the steps of all searches have copied so far. */
    long work() {
        return set == null ? work : set.work();
    }

    private static long bytes(Value state) {
        return switch (state) {
            case Value.Items set -> (long) Integer.BYTES * set.items().size();
            case Value.Listing list -> (long) Integer.BYTES * list.values().size();
            case Value.Text text -> text.content().length();
            default -> 0;
        };
    }

    Value value(int state) {
        return states.get(state);
    }

    /** The state after the effect, or {@link #IMPOSSIBLE}. */
    int step(int effect, int state) {
        if (set != null) {
            Command command = effects.get(effect).command();
            if (command.readsOnly()) {
                return set.answers(state, effect) ? state : IMPOSSIBLE;
            }
            return set.after(state, command);
        }
        int at = state - firstState[effect];
        if (at < 0 || at >= steps[effect].length) {
            if (isDistant(effect, state)) {
                return distantStep(effect, state);
            }
            grow(effect, state);
            at = state - firstState[effect];
        }
        int[] known = steps[effect];
        if (known[at] == NOT_TRIED) {
            known[at] = computeStep(effect, state);
        }
        return known[at];
    }

    @SuppressWarnings("ReferenceEquality") // only saves looking up what is the very same
    private int computeStep(int effect, int state) {
        Value before = states.get(state);
        Value after = after(before, effects.get(effect));
        long items = bytes(before) / Integer.BYTES;
        work += after == null || after == before ? items / COMPARES_PER_COPY : items;
        return after == null ? IMPOSSIBLE : after == before ? state : state(after);
    }

    private boolean isDistant(int effect, int state) {
        int known = steps[effect].length;
        return known > 0
                && (state < firstState[effect]
                        ? firstState[effect] + known - state > ARRAY_SPAN
                        : state - firstState[effect] >= ARRAY_SPAN);
    }

    private int distantStep(int effect, int state) {
        long step = ((long) effect << 32) | state;
        int known = distantSteps.get(step);
        if (known == LongTable.NONE) {
            known = computeStep(effect, state) + 1;
            if (distantSteps.size() < DISTANT_AT_MOST) {
                distantSteps.put(step, known);
            }
        }
        return known - 1;
    }

    /**
     * Makes room for a state. The answers of a counter fit only a few states, which have
     * neighbouring numbers.
     */
    private void grow(int effect, int state) {
        int[] known = steps[effect];
        int from = known.length == 0 ? state : Math.min(firstState[effect], state);
        int end = known.length == 0
                ? state + 1
                : Math.max(firstState[effect] + known.length, state + 1);
        int size = Math.max(end - from, Math.min(2 * known.length, states.size() - from + FEW));
        int[] more = new int[Math.max(2, size)];
        Arrays.fill(more, NOT_TRIED);
        System.arraycopy(
                known, 0, more, known.length == 0 ? 0 : firstState[effect] - from, known.length);
        steps[effect] = more;
        firstState[effect] = from;
    }

    private @Nullable Value after(Value before, Effect what) {
        boolean unseen = before.equals(Observed.UNSEEN) && what.command() instanceof Command.Append;
        return unseen ? before : SingleCopy.step(kind, before, what.command(), what.result());
    }
}
