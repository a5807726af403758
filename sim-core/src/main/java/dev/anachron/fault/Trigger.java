package dev.anachron.fault;

import java.util.List;

/**
 * The event at which a fault begins or ends.
 *
 * @param type the type of the message, if the cue is one; otherwise empty
 * @param on targets, one of which must have the event; empty for any node
 * @param nth which of these events counts, from 1
 * @param afterNanos the time from the event until the fault begins or ends
 */
public record Trigger(Cue cue, String type, List<String> on, long nth, long afterNanos) {

    public Trigger {
        on = List.copyOf(on);
    }

    /** {@code vote on n2}, {@code sent VoteReply}. */
    public String text() {
        return cue.text()
                + (type.isEmpty() ? "" : " " + type)
                + (nth == 1 ? "" : " number " + nth)
                + (on.isEmpty() ? "" : " on " + String.join(" or ", on));
    }
}
