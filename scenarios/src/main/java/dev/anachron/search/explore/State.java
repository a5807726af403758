package dev.anachron.search.explore;

import dev.anachron.base.RandomStream;

import java.util.Arrays;

/**
 * One state of the search: each node's state, the messages under way, and what the promise checks
 * remember.
 */
final class State {
    /** In the order of discovery, from 0. */
    final int number;
    /** The state of each party. */
    final LocalState[] locals;
    /** The messages under way, by number. A lost message stays here for ever. */
    final Envelope[] envelopes;

    final Memory memory;
    /** The numbers of timers that fired and of crashes so far. */
    final int timeouts;

    final int crashes;
    /** The hash of the state: the sum of the hashes of its parts. */
    final long code;

    State(
            int number,
            LocalState[] locals,
            Envelope[] envelopes,
            Memory memory,
            int timeouts,
            int crashes,
            long code) {
        this.number = number;
        this.locals = locals;
        this.envelopes = envelopes;
        this.memory = memory;
        this.timeouts = timeouts;
        this.crashes = crashes;
        this.code = code;
    }

    /**
     * The hash of the state after a step, without creating that state. {@code taken} is the index
     * of the consumed message, or -1.
     */
    long codeAfter(int taken, Transition step, Memory remembered) {
        long after = code + step.code + remembered.code - memory.code;
        return taken >= 0
                ? after - envelopes[taken].code()
                : after
                        - faultCountHash(timeouts, crashes)
                        + faultCountHash(timeoutsAfter(step), crashesAfter(step));
    }

    State after(int taken, Transition step, Memory remembered, int nextNumber) {
        LocalState[] next = Arrays.copyOf(locals, locals.length);
        next[step.next.party] = step.next;
        return new State(
                nextNumber,
                next,
                envelopesAfter(taken, step.sent),
                remembered,
                timeoutsAfter(step),
                crashesAfter(step),
                codeAfter(taken, step, remembered));
    }

    private int timeoutsAfter(Transition step) {
        return timeouts + (step.input instanceof Input.Fired ? 1 : 0);
    }

    private int crashesAfter(Transition step) {
        return crashes + (step.input instanceof Input.Restarted ? 1 : 0);
    }

    private static long faultCountHash(int timeouts, int crashes) {
        return RandomStream.splitMix(((long) timeouts << 32) + crashes);
    }

    /**
     * The messages after the one at this index is received, if there is one, and these are sent.
     */
    Envelope[] envelopesAfter(int taken, Envelope[] sent) {
        int remaining = envelopes.length - (taken < 0 ? 0 : 1);
        Envelope[] after = new Envelope[remaining + sent.length];
        int count = 0;
        for (int i = 0; i < envelopes.length; i++) {
            if (i != taken) {
                after[count++] = envelopes[i];
            }
        }
        for (Envelope envelope : sent) {
            int place = count++;
            while (place > 0 && after[place - 1].number() > envelope.number()) {
                after[place] = after[place - 1];
                place--;
            }
            after[place] = envelope;
        }
        return after;
    }
}
