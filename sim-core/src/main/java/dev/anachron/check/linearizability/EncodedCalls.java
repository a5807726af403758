package dev.anachron.check.linearizability;

import java.util.List;

/**
 * The calls of one object as numbers, prepared once for several searches.
 *
 * @param effects the effects of these calls, and perhaps of others on the same object
 * @param effectOf by call, the number of its effect
 * @param timeline the calls and returns in the order of time
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record EncodedCalls(Effects effects, List<Call> calls, int[] effectOf, Timeline timeline) {

    static EncodedCalls of(Effects effects, List<Call> calls) {
        int[] effectOf = new int[calls.size()];
        for (int i = 0; i < effectOf.length; i++) {
            effectOf[i] = effects.effect(calls.get(i));
        }
        return of(effects, calls, effectOf);
    }

    /** Prepares calls whose effects are already numbered. */
    static EncodedCalls of(Effects effects, List<Call> calls, int[] effectOf) {
        return new EncodedCalls(effects, calls, effectOf, Timeline.of(calls));
    }
}
