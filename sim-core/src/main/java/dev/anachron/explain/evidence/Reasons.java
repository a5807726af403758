package dev.anachron.explain.evidence;

import dev.anachron.explain.Path;
import dev.anachron.explain.Tally;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Trace;

import java.util.ArrayList;
import java.util.List;

/** Turns the reasons of nodes into claims, and sums up their refusals. */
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

    /** The claim that a reason was given for a message of this type; empty for none. */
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

    /** The most frequent first. Each node's refusals of a type have its commonest reason, and nodes that share it are named together. */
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
