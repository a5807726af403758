package dev.anachron.report.blame;

import dev.anachron.base.BriefText;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;

import java.util.List;

/**
 * The messages that would have prevented a violation, found by runs in which they arrived. Until
 * then those runs were equal, including random choices.
 *
 * @param messages the smallest set that was found, in the order of sending; empty if many messages
 *     are needed, or if the violation happens even if all of them arrive
 * @param others the number of other messages that alone would have prevented it; only known if one
 *     is enough
 * @param candidates the number of messages lost, delayed or late before the promise broke
 * @param preventable whether the violation does not happen if all of them arrive
 * @param runs the number of runs that this took
 */
public record Missed(
        List<Message> messages, int others, int candidates, boolean preventable, int runs) {
    /**
     * A message that was lost or late.
     *
     * @param number the message's number in the trace
     * @param sentNanos when the message was sent
     * @param from the sender
     * @param to the receiver
     * @param content the message in words
     * @param fate what became of the message, as a clause: {@code was lost}
     * @param usualNanos the greatest latency of such messages without faults
     */
    public record Message(
            long number,
            long sentNanos,
            NodeId from,
            NodeId to,
            dev.anachron.spi.Message content,
            String fate,
            long usualNanos) {
        /** {@code AppendEntries from n1 to n2}. */
        String name() {
            return content.type() + way();
        }

        /** The content of the message. */
        public String text() {
            return BriefText.shown(content) + way();
        }

        private String way() {
            return " from " + from.owner() + " to " + to.owner();
        }

        /**
         * The fault {@code spare}, in the scenario's notation, that lets this message through.
         * Until then the run is the same.
         */
        public String spared() {
            long micros = Math.max(0, sentNanos / SimTime.MICRO - 1);
            String within = usualNanos % SimTime.MILLI == 0
                    ? usualNanos / SimTime.MILLI + "ms"
                    : usualNanos + "ns";
            return "{ at: " + micros + "us, for: 3us, spare: { number: " + number + ", within: "
                    + within + " } }";
        }
    }

    public Missed {
        messages = List.copyOf(messages);
    }
}
