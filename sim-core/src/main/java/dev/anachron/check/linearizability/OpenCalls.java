package dev.anachron.check.linearizability;

/**
 * Tracks the calls that are open at one moment of {@link JustInTimeSearch}, and reads and sets
 * their bits in a configuration's row. Each open call that will return has a slot. A row is the
 * state, the "done" bits, the "free" bits and the counts of calls of unknown outcome, as {@link
 * Frontier} describes. The bit of a slot is in word {@code slot >>> 6} of its mask.
 */
final class OpenCalls {
    private final Timeline timeline;
    private final Effects effects;
    private final int maskWords;
    /** By slot, the effect of its call and the call's return. */
    private final int[] effectAt;

    private final int[] returnAt;
    /** The slots whose calls may change the object, in the order of their returns. */
    private final int[] changing;

    private int changingCount;
    /**
     * A bit for each slot whose call only observes, and a bit for each slot whose call writes
     * regardless of the old value.
     */
    private final long[] observingMask;

    private final long[] writingMask;
    /** By kind of calls of unknown outcome: its effect, and the number of these calls so far. */
    private final int[] effectOfKind;

    private final int[] kindOfEffect;
    private final int[] invokedOfKind;
    private final PackedCounts counts;

    /**
     * No calls are open yet.
     *
     * @param effectOfKind the effects of calls of unknown outcome, each once
     * @param calls the number of all calls
     */
    OpenCalls(Timeline timeline, Effects effects, int[] effectOfKind, int calls) {
        this.timeline = timeline;
        this.effects = effects;
        this.maskWords = Math.max(1, (timeline.slots() + Long.SIZE - 1) / Long.SIZE);
        this.effectAt = new int[timeline.slots()];
        this.returnAt = new int[timeline.slots()];
        this.changing = new int[timeline.slots()];
        this.observingMask = new long[maskWords];
        this.writingMask = new long[maskWords];
        this.effectOfKind = effectOfKind;
        this.invokedOfKind = new int[effectOfKind.length];
        this.counts = PackedCounts.of(effectOfKind.length, calls);
        this.kindOfEffect = new int[effects.count()];
        for (int kind = 0; kind < effectOfKind.length; kind++) {
            kindOfEffect[effectOfKind[kind]] = kind;
        }
    }

    /** An empty set for configurations with these calls. */
    Frontier frontier() {
        return new Frontier(maskWords, counts);
    }

    void add(int call, int effect, boolean certain) {
        if (!certain) {
            invokedOfKind[kindOfEffect[effect]]++;
            return;
        }
        int slot = timeline.slotOf(call);
        effectAt[slot] = effect;
        returnAt[slot] = timeline.returnAt(call);
        if (effects.observes(effect)) {
            observingMask[slot >>> 6] |= 1L << slot;
            return;
        }
        int place = changingCount++;
        while (place > 0 && returnAt[changing[place - 1]] > returnAt[slot]) {
            changing[place] = changing[place - 1];
            place--;
        }
        changing[place] = slot;
        if (effects.blind(effect)) {
            writingMask[slot >>> 6] |= 1L << slot;
        }
    }

    /** Removes the open call that returns first. */
    void remove(int call) {
        int slot = timeline.slotOf(call);
        observingMask[slot >>> 6] &= ~(1L << slot);
        writingMask[slot >>> 6] &= ~(1L << slot);
        if (changingCount > 0 && changing[0] == slot) {
            System.arraycopy(changing, 1, changing, 0, --changingCount);
        }
    }

    int changing() {
        return changingCount;
    }

    int changingSlot(int place) {
        return changing[place];
    }

    int effectAt(int slot) {
        return effectAt[slot];
    }

    int kinds() {
        return effectOfKind.length;
    }

    int effectOfKind(int kind) {
        return effectOfKind[kind];
    }

    boolean done(long[] row, int slot) {
        return (row[1 + (slot >>> 6)] & 1L << slot) != 0;
    }

    boolean free(long[] row, int slot) {
        return (row[1 + maskWords + (slot >>> 6)] & 1L << slot) != 0;
    }

    /** The call in the slot takes effect. */
    void take(long[] row, int slot) {
        row[1 + (slot >>> 6)] |= 1L << slot;
        row[1 + maskWords + (slot >>> 6)] &= ~(1L << slot);
    }

    /** The call in the slot has returned. */
    void forget(long[] row, int slot) {
        row[1 + (slot >>> 6)] &= ~(1L << slot);
        row[1 + maskWords + (slot >>> 6)] &= ~(1L << slot);
    }

    /** Whether calls of that kind are left to use. */
    boolean left(long[] row, int kind) {
        return counts.get(row, kind) < invokedOfKind[kind];
    }

    void use(long[] row, int kind) {
        counts.increment(row, kind);
    }

    /**
     * Marks all open writes as free after another write took effect: they may have happened just
     * before it.
     */
    void freeWrites(long[] row) {
        for (int word = 0; word < maskWords; word++) {
            row[1 + maskWords + word] |= writingMask[word] & ~row[1 + word];
        }
    }

    /** Lets calls that only observe take effect if their answers fit. Returns whether any did. */
    boolean settle(long[] row) {
        boolean any = false;
        for (int word = 0; word < maskWords; word++) {
            long fitting = 0;
            long unsettled = observingMask[word] & ~row[1 + maskWords + word];
            while (unsettled != 0) {
                int slot = Long.SIZE * word + Long.numberOfTrailingZeros(unsettled);
                if (effects.step(effectAt[slot], (int) row[0]) != Effects.IMPOSSIBLE) {
                    fitting |= unsettled & -unsettled;
                }
                unsettled &= unsettled - 1;
            }
            row[1 + maskWords + word] |= fitting;
            any |= fitting != 0;
        }
        return any;
    }
}
