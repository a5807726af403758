package dev.anachron.picture.view.summary;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Change;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.spi.Fact;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node that answered although it lacked a write, or had not applied it. It words that for the
 * node's bar: "lacks 7".
 *
 * @param logged whether its log had the change, which it had not executed
 * @param appendedNanos when the change came into its log afterwards; {@link SimTime#NEVER} if it
 *     did not
 */
record MissingCopy(int party, Change change, long atNanos, boolean logged, long appendedNanos) {
    static List<MissingCopy> of(KeyEvents keyEvents) {
        Stream<MissingCopy> lacked = keyEvents
                .claims(ReplicationClaim.Lacked.class)
                .map(claim -> of(keyEvents, claim.node(), claim.change(), claim.atNanos(), false));
        Stream<MissingCopy> behind = keyEvents
                .claims(ReplicationClaim.Behind.class)
                .map(claim -> of(
                        keyEvents, claim.node(), claim.change(), claim.atNanos(), claim.logged()));
        return Stream.concat(lacked, behind).toList();
    }

    private static MissingCopy of(
            KeyEvents keyEvents, NodeId node, Change change, long atNanos, boolean logged) {
        long appendedNanos = logged
                ? SimTime.NEVER
                : keyEvents.messages().appendedNanos(node, change.version(), atNanos);
        return new MissingCopy(
                keyEvents.records().party(node), change, atNanos, logged, appendedNanos);
    }

    String text(long nanos) {
        String name = Captions.name(change);
        return nanos >= appendedNanos
                ? name + " in log"
                : (logged ? "has not applied " : "lacks ") + name;
    }

    /** Whether the node lacked the change at another moment, too: it had no value in between. */
    boolean holdsAt(FilmRecords records, String key, long nanos) {
        return records.hasValues(key)
                ? records.held(party, key, Math.min(nanos, atNanos), Math.max(nanos, atNanos))
                        .isEmpty()
                : nanos <= atNanos && atNanos - nanos <= Moment.LONG_NANOS;
    }

    /**
     * Where a cache took its answer from, or else {@code 7 comes 16 ms later}; empty if neither is
     * known.
     */
    String note(KeyEvents keyEvents) {
        String name = Captions.name(change);
        return source(keyEvents)
                .or(() -> appendedNanos == SimTime.NEVER
                        ? Optional.empty()
                        : Optional.of(name + " comes " + SimTime.length(appendedNanos - atNanos)
                                + " later"))
                .or(() ->
                        keyEvents
                                .records()
                                .held(party, keyEvents.key(), atNanos, Long.MAX_VALUE)
                                .stream()
                                .filter(held -> held.version().equals(change.version()))
                                .findFirst()
                                .map(held -> name
                                        + (logged ? " stays unexecuted for " : " comes ")
                                        + SimTime.length(held.fromNanos() - atNanos)
                                        + (logged ? " more" : " later")))
                .orElse("");
    }

    private static Optional<String> source(KeyEvents keyEvents) {
        return keyEvents
                .claims(EventClaim.Answered.class)
                .filter(answer -> !keyEvents.has(ReplicationClaim.Behind.class))
                .flatMap(answer -> Stream.ofNullable(answer.served()))
                .filter(served -> !served.how().equals(Fact.Served.OWN_COPY))
                .findFirst()
                .map(served -> "uses " + served.how().prose());
    }
}
