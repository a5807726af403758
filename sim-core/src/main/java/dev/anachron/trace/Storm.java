package dev.anachron.trace;

import dev.anachron.base.Digits;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;

/**
 * Far more messages or timers than the requests of clients and the passing time explain.
 *
 * @param node the node with the most of them
 * @param type the name of the commonest message or timer
 * @param count the timers of that node, or the messages between all nodes
 * @param stoppedRun whether the run was stopped because of it; otherwise it lasted to the run's end
 */
public record Storm(
        Kind kind,
        long fromNanos,
        long untilNanos,
        NodeId node,
        String type,
        long count,
        boolean stoppedRun) {

    /** What a storm consists of. */
    public enum Kind {
        MESSAGES,
        TIMERS
    }

    public String sentence() {
        String time = untilNanos == fromNanos
                ? " in one instant"
                : " within " + SimTime.length(untilNanos - fromNanos);
        String began = " began at " + SimTime.moment(fromNanos) + ": ";
        return switch (kind) {
            case MESSAGES ->
                "A storm of messages" + began + "the nodes sent " + Digits.grouped(count) + time
                        + ", mostly '" + type + "'.";
            case TIMERS ->
                "A storm of timers" + began + node + " handled " + Digits.grouped(count) + time
                        + ", mostly '" + type + "'.";
        };
    }
}
