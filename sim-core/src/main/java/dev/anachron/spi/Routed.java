package dev.anachron.spi;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;

import org.jspecify.annotations.Nullable;

/**
 * An answer on its way through a router.
 *
 * @param beyond the party on the other side of the router: the client on the way to the router, and
 *     the answering node on the way from it
 * @param response the answer
 */
public record Routed(NodeId beyond, Response response) implements Message {
    /** The type of the answer, so that faults on such answers find it here, too. */
    @Override
    public String type() {
        return response.type();
    }

    @Override
    public @Nullable Message forged(RandomStream random) {
        return response.forged(random) instanceof Response forged
                ? new Routed(beyond, forged)
                : null;
    }

    @Override
    public void describe(Description to) {
        response.describe(to);
        to.word("beyond").value(beyond.name());
    }

    @Override
    public void label(Description to) {
        response.label(to);
    }
}
