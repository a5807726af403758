package dev.anachron.picture.view.timeline;

import dev.anachron.base.NodeId;
import dev.anachron.check.lock.Holds;
import dev.anachron.check.lock.Holds.Hold;
import dev.anachron.picture.layout.TimeSpan;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.List;

/**
 * A time in which a client had a lock, according to the lock service.
 *
 * @param lock the lock's name
 * @param client the client
 * @param token the fencing token of the grant
 * @param span from the grant until the release, the end of the lease or the end of the run
 * @param expired whether the hold ended because its lease was over
 */
public record HoldSpan(String lock, NodeId client, long token, TimeSpan span, boolean expired) {
    /** All holds of locks in a run, in the order of their beginnings. */
    public static List<HoldSpan> of(Trace trace, long endNanos) {
        Holds holds = new Holds();
        List<Hold> given = new ArrayList<>();
        for (Noted noted : trace.events().noted(Fact.Lease.class)) {
            Hold hold = holds.take(noted);
            if (hold != null) {
                given.add(hold);
            }
        }
        return given.stream() // only now are all ends known
                .map(hold -> of(hold, endNanos))
                .toList();
    }

    private static HoldSpan of(Hold hold, long endNanos) {
        Noted ended = hold.ended();
        TimeSpan span =
                new TimeSpan(hold.given().atNanos(), ended == null ? endNanos : ended.atNanos());
        return new HoldSpan(hold.lock(), hold.client(), hold.token(), span, hold.expired());
    }

    /** {@code c1 has the lock with token 9, from … to …}. */
    String text() {
        return client + " has the " + lock + " with token " + token + ", from " + span.text()
                + (expired ? "; its lease was over" : "");
    }
}
