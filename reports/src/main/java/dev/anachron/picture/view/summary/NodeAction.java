package dev.anachron.picture.view.summary;

import dev.anachron.base.NodeId;
import dev.anachron.base.OralMessage;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Claim;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.GeneralsClaim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Turns a claim into a captioned action of one node or client, such as "connects to n2", which gets
 * a panel in the picture.
 *
 * @param cause the input that it was handling, if the claim names it
 * @param does the caption after its name
 */
record NodeAction(NodeId party, int cause, String does) {
    static Optional<NodeAction> of(Claim claim) {
        return switch (claim) {
            case CoordinationClaim.WrongRelease release ->
                of(release.ended(), "takes a release with the wrong token");
            case GeneralsClaim.Passed passed
            when differ(passed) ->
                of(
                        passed.general(),
                        passed.heard() == null
                                ? "gives different orders"
                                : "passes on another order");
            case ReplicationClaim.Older older
            when older.from() != null ->
                of(
                        older.node(),
                        "gets the old " + Captions.brief(older.older().value().text()) + " from "
                                + older.from());
            case CoordinationClaim.Fetched fetched ->
                of(
                        fetched.answer(),
                        "fetches the value " + (fetched.watch() ? "with" : "without") + " a watch");
            case CoordinationClaim.Connected connected ->
                of(connected.client(), "connects to " + connected.server().name());
            case EventClaim.Stated stated
            when stated.noted().fact() instanceof Fact.SessionEnds end ->
                of(
                        stated.noted(),
                        "ends a session after " + SimTime.length(end.silentNanos())
                                + " of silence");
            default -> Optional.empty();
        };
    }

    private static Optional<NodeAction> of(Noted noted, String does) {
        return Optional.of(new NodeAction(noted.node(), noted.cause(), does));
    }

    private static Optional<NodeAction> of(NodeId party, String does) {
        return Optional.of(new NodeAction(party, TraceEvent.NO_INPUT, does));
    }

    private static boolean differ(GeneralsClaim.Passed passed) {
        return Stream.concat(
                                passed.orders().stream().map(Sent::message),
                                Stream.ofNullable(passed.heard()).map(Delivered::message))
                        .map(order -> ((OralMessage) order).plan())
                        .distinct()
                        .count()
                > 1;
    }
}
