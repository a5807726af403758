package dev.anachron.trace;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.spi.Message;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.trace.TraceEvent.Delivered;

import java.util.Optional;

/**
 * Finds the replies with which nodes turned a client down. A client that got one did not get "no
 * answer".
 */
public final class Refusals {
    private Refusals() {}

    /** Any response without a result is a refusal, also a redirection. */
    public static Optional<Response> of(Message message) {
        Message inner = message instanceof Routed routed ? routed.response() : message;
        return inner instanceof Response response && !(response instanceof Response.Done)
                ? Optional.of(response)
                : Optional.empty();
    }

    public static boolean reached(NodeId client, Interval time, Trace trace) {
        return trace.of(Delivered.class)
                .takeWhile(got -> got.atNanos() <= time.toNanos())
                .anyMatch(got -> got.atNanos() > time.fromNanos()
                        && got.to().owner().equals(client.owner())
                        && of(got.message()).isPresent());
    }
}
