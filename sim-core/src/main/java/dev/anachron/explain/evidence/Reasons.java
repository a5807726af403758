package dev.anachron.explain.evidence;

import dev.anachron.explain.Path;
import dev.anachron.explain.Tally;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Trace;

import java.util.ArrayList;
import java.util.List;

/**
 * Turns the reasons that nodes recorded for refusing or waiting into claims. An instance collects
 * refusals and groups them for a story.
 */
public final class Reasons {
    private final List<Path.Refused> refusals = new ArrayList<>();

    /** The reasons for refusals and waits from one moment to another. */
    public static List<Reason> between(Trace trace, long fromNanos, long toNanos) {
        return trace.reasons().stream()
                .dropWhile(reason -> reason.atNanos() < fromNanos)
                .takeWhile(reason -> reason.atNanos() <= toNanos)
                .filter(reason -> reason.kind() != Reason.Kind.ACTS)
                .toList();
    }

    /**
     * The claim for one refusal or wait. {@code type} is the type of the refused message, or empty
     * if there is none.
     */
    public static Path.Repeated claim(Reason reason, String type) {
        Tally once = Tally.once(reason.atNanos(), reason.node(), reason.party());
        return reason.kind() == Reason.Kind.REFUSES
                ? new Path.Refused(once, type, reason.why(), true)
                : new Path.Waited(once, reason.why());
    }

    public void add(Reason reason, String type) {
        if (claim(reason, type) instanceof Path.Refused refused) {
            refusals.add(refused);
        }
    }

    /**
     * The refusals, grouped and the most frequent first: by node and message type under the
     * commonest reason, then across nodes with that reason.
     */
    public List<Path.Refused> refusals() {

        List<Path.Refused> byReason = Tally.sum(
                refusals,
                refused -> List.of(refused.by(), refused.type(), refused.why()),
                Path.Refused::plus);
        List<Path.Refused> byNode = Tally.sum(
                byReason, refused -> List.of(refused.by(), refused.type()), Path.Refused::plus);
        return Tally.sum(
                byNode, refused -> List.of(refused.type(), refused.why()), Path.Refused::plus);
    }
}
