package dev.anachron.check.linearizability;

import java.util.List;

/** The calls of one object as numbers, prepared once for several searches. */
final class EncodedCalls {
    private final Effects effects;
    private final List<Call> calls;
    private final int[] effectOf;
    private final Timeline timeline;

    private EncodedCalls(Effects effects, List<Call> calls, int[] effectOf) {
        this.effects = effects;
        this.calls = calls;
        this.effectOf = effectOf;
        this.timeline = Timeline.of(calls);
    }

    static EncodedCalls of(Effects effects, List<Call> calls) {
        int[] effectOf = new int[calls.size()];
        for (int i = 0; i < effectOf.length; i++) {
            effectOf[i] = effects.effect(calls.get(i));
        }
        return new EncodedCalls(effects, calls, effectOf);
    }

    /** Prepares calls whose effects are already numbered. */
    static EncodedCalls of(Effects effects, List<Call> calls, int[] effectOf) {
        return new EncodedCalls(effects, calls, effectOf);
    }

    /** The effects of these calls, and perhaps of others on the same object. */
    Effects effects() {
        return effects;
    }

    List<Call> calls() {
        return calls;
    }

    /** By call, the number of its effect. */
    int[] effectOf() {
        return effectOf;
    }

    /** The calls and returns in the order of time. */
    Timeline timeline() {
        return timeline;
    }
}
