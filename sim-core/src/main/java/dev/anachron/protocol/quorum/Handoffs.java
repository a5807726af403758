package dev.anachron.protocol.quorum;

import dev.anachron.base.Description;
import dev.anachron.protocol.quorum.QuorumMessage.Handoff;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Timer;

/**
 * Sends a node's hints to the replicas that they are for, until these have them or the hints
 * expire. A hint is a write kept for a replica that was unreachable.
 */
final class Handoffs {
    private static final Timer HANDOFF_DUE = new HandoffDue();

    private final NodeContext context;
    private final Rules rules;
    private final Replica replica;
    private final FailureDetector detector;
    private final long startedNanos;

    /**
     * With a failure detector, the timer rests while there is no hint, so that a run of many days
     * stays quick.
     */
    private boolean resting;

    /** Time to send the hints. */
    record HandoffDue() implements QuorumTimer {
        @Override
        public void describe(Description to) {
            to.word("HandoffDue");
        }
    }

    Handoffs(NodeContext context, Rules rules, Replica replica) {
        this.context = context;
        this.rules = rules;
        this.replica = replica;
        this.detector = new FailureDetector(context, rules);
        this.startedNanos = context.clock().nowNanos();
    }

    void start(Outbox out) {
        resting = rules.downAfterNanos() > 0 && !replica.hasHints();
        if (!resting) {
            out.setTimer(HANDOFF_DUE, rules.handoffNanos());
        }
    }

    /**
     * Restarts the resting timer if there is a hint. The timer fires when it would have fired
     * without the rest.
     */
    void resume(Outbox out) {
        if (resting && replica.hasHints()) {
            resting = false;
            long sinceNanos = context.clock().nowNanos() - startedNanos;
            out.setTimer(HANDOFF_DUE, rules.handoffNanos() - sinceNanos % rules.handoffNanos());
        }
    }

    void onHandoffDue(Outbox out) {
        start(out);
        if (rules.hintsLastNanos() > 0) {
            replica.forgetHintsBefore(context.clock().nowNanos() - rules.hintsLastNanos(), out);
        }
        FailureDetector.Down down = detector.down(out);
        for (Replica.Hint hint : replica.hints()) {
            if (!down.has(hint.home())) {
                out.send(hint.home(), new Handoff(hint.key(), hint.cell()));
            }
        }
    }
}
