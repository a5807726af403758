package dev.anachron.check.linearizability;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Operations;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Searches for a legal order of one object's calls: the search of Wing and Gong (1993) with the
 * memory of Lowe (2017), in which each call takes effect as late as possible.
 *
 * <p>It goes through calls and returns in the order of time, and keeps every possible configuration
 * that no other one {@linkplain Frontier covers}. When a call returns, it must have taken effect.
 * Each configuration in which it has not is extended by all orders of open calls that end with it.
 * Some rules keep their number small:
 *
 * <ul>
 *   <li>A call that only observes takes effect as soon as its result fits, since this changes
 *       nothing.
 *   <li>A write that is open while another write takes effect may have happened just before, and
 *       have been overwritten at once.
 *   <li>Of open calls with the same effect, the one that must return first takes effect first.
 *   <li>Calls of unknown outcome stay open for ever. Equal ones are interchangeable, so they are
 *       only counted.
 * </ul>
 *
 * Intervals are closed: a call at the same instant as another's return is concurrent with it.
 */
final class JustInTimeSearch {
    /** The budget's unit is one configuration. This many comparisons cost one unit, too. */
    private static final int COMPARISONS_PER_UNIT = 32;

    /** This many copied items of large values cost one unit, of at least the default budget. */
    private static final int ITEMS_PER_UNIT = 256;

    /**
     * This many words of configurations cost one unit. Rows are wide after many different calls of
     * unknown outcome.
     */
    private static final int WORDS_PER_UNIT = 1024;

    /** No limit to the number of configurations kept. */
    static final int ALL = Integer.MAX_VALUE;

    private final List<Call> calls;
    private final Budget budget;
    private final Timeline timeline;
    private final Effects effects;
    /** By call, the number of its effect. */
    private final int[] effectOf;

    private final OpenCalls open;
    private Frontier current;
    private Frontier afterReturn;
    private final Frontier visited;
    /**
     * The configurations in {@code visited} to extend next, by number. The complement of a number
     * marks one that must not be kept itself.
     */
    private final WorkDeque toExtend = new WorkDeque();

    /**
     * Configurations whose last write was used by no other call. A second write is useless there:
     * it could have come instead of the first.
     */
    private final BitSet unusedWrite = new BitSet();

    private final long[] row;
    private final long[] nextRow;
    /** By effect, the last extension in which it was tried. */
    private final long[] triedInExtension;

    /**
     * Whether the last write of {@code row} was used by no other call, so that a second write is
     * useless.
     */
    private boolean overwritable;
    /**
     * Whether the step to {@code nextRow} did more than leave a value, for example let a read take
     * effect.
     */
    private boolean stepWasUseful;

    private boolean outOfMemory;
    /** Whether some configurations were not followed. */
    private boolean leftOut;

    private long extensions;
    private long explored;

    /**
     * The result of a search.
     *
     * @param answer legal, illegal or given up
     * @param stuck the operation at whose return no legal order was left; -1 if the answer is not
     *     illegal
     * @param explored the number of configurations that were visited
     */
    record Found(Answer answer, int stuck, long explored) {
        /** The result for a history that is known to be illegal without a search. */
        static Found illegalAt(int stuck) {
            return new Found(Answer.ILLEGAL, stuck, 0);
        }

        boolean legal() {
            return answer == Answer.LEGAL;
        }

        boolean illegal() {
            return answer == Answer.ILLEGAL;
        }

        boolean decided() {
            return legal() || illegal();
        }
    }

    /** How a search ends. */
    enum Answer {
        LEGAL,
        ILLEGAL,
        /** No configuration that was followed led to the end, but others were not followed. */
        NOT_FOUND,
        /** The search visited too many configurations. */
        OUT_OF_TIME,
        /** The search had to remember too many configurations. */
        OUT_OF_MEMORY
    }

    private JustInTimeSearch(EncodedCalls encoded, List<Value> starts, Budget budget) {
        this.calls = encoded.calls();
        this.budget = budget;
        this.timeline = encoded.timeline();
        this.effects = encoded.effects();
        this.effectOf = encoded.effectOf();
        this.open = new OpenCalls(timeline, effects, uncertainEffects(), calls.size());
        this.visited = open.frontier();
        this.current = open.frontier();
        this.afterReturn = open.frontier();
        this.row = new long[visited.width()];
        this.nextRow = new long[visited.width()];
        this.triedInExtension = new long[effects.count()];
        for (Value start : starts) {
            row[0] = effects.state(start);
            current.add(row);
        }
    }

    /** The effects of calls of unknown outcome, each once. */
    private int[] uncertainEffects() {
        boolean[] known = new boolean[effects.count()];
        int[] kinds = new int[known.length];
        int count = 0;
        for (int i = 0; i < effectOf.length; i++) {
            if (!calls.get(i).certain() && !known[effectOf[i]]) {
                known[effectOf[i]] = true;
                kinds[count++] = effectOf[i];
            }
        }
        return Arrays.copyOf(kinds, count);
    }

    /** Searches an order of the calls, for an object that may have any of these values before. */
    static Found run(EncodedCalls encoded, List<Value> starts, Budget budget) {
        return following(ALL, encoded, starts, budget);
    }

    /**
     * Searches with at most {@code beamWidth} configurations from one return to the next. If it
     * finds an order, this is valid. If it finds none, there is none only if no configuration was
     * left out.
     */
    static Found following(int beamWidth, EncodedCalls encoded, List<Value> starts, Budget budget) {
        return new JustInTimeSearch(encoded, starts, budget).walk(beamWidth);
    }

    private Found walk(int beamWidth) {
        for (int place = 0; place < timeline.size(); place++) {
            int call = timeline.event(place);
            if (call >= 0) {
                open.add(call, effectOf[call], calls.get(call).certain());
                continue;
            }
            handleReturn(~call, beamWidth);
            if (outOfTime()) {
                return new Found(Answer.OUT_OF_TIME, -1, explored);
            }
            if (outOfMemory) {
                return new Found(Answer.OUT_OF_MEMORY, -1, explored);
            }
            if (current.alive() == 0) {
                return leftOut
                        ? new Found(Answer.NOT_FOUND, -1, explored)
                        : new Found(Answer.ILLEGAL, calls.get(~call).operation(), explored);
            }
        }
        return new Found(Answer.LEGAL, -1, explored);
    }

    /**
     * Whether the budget is used up. Comparisons count, because it also takes time to find that a
     * configuration is not new.
     */
    private boolean outOfTime() {
        long comparisons =
                visited.comparisons() + current.comparisons() + afterReturn.comparisons();
        return explored > budget.configurations()
                || comparisons / COMPARISONS_PER_UNIT > budget.configurations()
                || extensions * open.kinds() / COMPARISONS_PER_UNIT > budget.configurations()
                || (explored + comparisons) * row.length / WORDS_PER_UNIT > budget.configurations()
                || effects.work() / ITEMS_PER_UNIT
                        > Math.max(budget.configurations(), Budget.DEFAULT.configurations());
    }

    /**
     * Whether the memory is used up. This remains true even after {@code visited} was cleared,
     * because some configurations were left out.
     */
    private boolean outOfMemory() {
        outOfMemory |= visited.bytes() + current.bytes() + afterReturn.bytes() + effects.bytes()
                > budget.bytes();
        return outOfMemory;
    }

    /**
     * Makes a call return: keeps the configurations in which it has taken effect, and extends the
     * others until it has.
     */
    private void handleReturn(int call, int beamWidth) {
        int slot = timeline.slotOf(call);
        long ceiling = ceiling(calls.get(call));
        visited.clear();
        toExtend.clear();
        unusedWrite.clear();
        // Configurations that used fewer calls of unknown outcome come first, because they cover
        // the others.
        for (int i = 0; i < current.size(); i++) {
            if (current.isAlive(i)) {
                current.get(i, nextRow);
                open.settle(nextRow);
                stepWasUseful = true;
                visit(true, false);
            }
        }
        while (afterReturn.alive() < beamWidth
                && !toExtend.isEmpty()
                && !outOfTime()
                && !outOfMemory()) {
            int entry = toExtend.removeFirst();
            int index = Math.max(entry, ~entry);
            if (visited.isAlive(index)) {
                visited.get(index, row);
                overwritable = unusedWrite.get(index);
                continueRow(slot, effects.observes(effectOf[call]), entry >= 0, ceiling);
            }
        }
        leftOut |= !toExtend.isEmpty();
        open.remove(call);
        Frontier spare = current;
        current = afterReturn;
        afterReturn = spare;
        afterReturn.clear();
    }

    /**
     * Continues from the configuration in {@code row}. If the returning call may have been
     * overwritten already, it can return as it is. But it could also be the write that overwrites
     * others, for the last time. Configurations on the way to this need not be kept, since their
     * steps can still be made later.
     */
    private void continueRow(int slot, boolean onlyObserves, boolean keep, long ceiling) {
        boolean done = open.done(row, slot);
        boolean free = open.free(row, slot);
        if (done || (free && keep)) {
            System.arraycopy(row, 0, nextRow, 0, row.length);
            open.forget(nextRow, slot);
            afterReturn.add(nextRow);
        }
        if (!done && !(free && onlyObserves)) {
            extend(keep && !free, ceiling);
        }
    }

    private void extend(boolean keep, long ceiling) {
        extensions++;
        for (int i = 0; i < open.changing(); i++) {
            int slot = open.changingSlot(i);
            int effect = open.effectAt(slot);
            if (!open.done(row, slot) && triedInExtension[effect] != extensions) {
                triedInExtension[effect] = extensions;
                if (step(effect)) {
                    open.take(nextRow, slot);
                    stepWasUseful = open.settle(nextRow) || !effects.blind(effect);
                    visit(keep, true);
                }
            }
        }
        for (int kind = 0; kind < open.kinds(); kind++) {
            int effect = open.effectOfKind(kind);
            if (open.left(row, kind)
                    && triedInExtension[effect] != extensions
                    && step(effect)
                    && nextRow[0] != row[0]
                    && within((int) nextRow[0], ceiling)) {
                open.use(nextRow, kind);
                stepWasUseful = open.settle(nextRow);
                visit(keep, false);
            }
        }
    }

    /**
     * Applies an effect to {@code row} and puts the result into {@code nextRow}. False if the
     * effect is impossible or useless there.
     */
    private boolean step(int effect) {
        if (overwritable && effects.blind(effect)) {
            return false;
        }
        int state = effects.step(effect, (int) row[0]);
        if (state == Effects.IMPOSSIBLE) {
            return false;
        }
        System.arraycopy(row, 0, nextRow, 0, row.length);
        nextRow[0] = state;
        if (effects.blind(effect)) {
            open.freeWrites(nextRow);
        }
        return true;
    }

    private void visit(boolean keep, boolean first) {
        int index = visited.add(nextRow);
        if (index < 0) {
            return;
        }
        unusedWrite.set(index, !stepWasUseful);
        explored++;
        int entry = keep ? index : ~index;
        if (first) {
            toExtend.addFirst(entry);
        } else {
            toExtend.addLast(entry);
        }
    }

    /**
     * The greatest value before the call that still allows its answer, if the value never
     * decreases.
     */
    private long ceiling(Call call) {
        if (!effects.growing() || !(call.result() instanceof Value.Int result)) {
            return Long.MAX_VALUE;
        }
        return call.command() instanceof Command.Add add
                ? result.number() - add.delta()
                : result.number();
    }

    private boolean within(int state, long ceiling) {
        return ceiling == Long.MAX_VALUE || Operations.number(effects.value(state)) <= ceiling;
    }
}
