package dev.anachron.explain.copy;

import dev.anachron.base.Shards;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.explain.Claim;
import dev.anachron.explain.EventClaim;
import dev.anachron.history.Operation;
import dev.anachron.spi.Request;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.List;
import java.util.Optional;

/** Finds reads that demanded a place in the wrong log. */
public final class ForeignMarkers {
    private ForeignMarkers() {}

    /** A client that keeps one marker for all shards demands a place in the log of another shard. */
    public static Optional<Claim> of(Operation read, Dossier run) {
        Shards shards = run.trace().shards();
        Version demanded = !shards.divided()
                ? Version.NONE
                : run.trace()
                        .of(Sent.class)
                        .filter(sent -> sent.atNanos() >= read.invokedNanos()
                                && sent.from().equals(read.client()))
                        .findFirst()
                        .map(sent -> sent.message() instanceof Request request
                                ? request.atLeast()
                                : Version.NONE)
                        .orElse(Version.NONE);
        List<Operation> sources = run.history().operations().stream()
                .filter(operation -> operation.ok()
                        && operation.client().owner().equals(read.client().owner())
                        && operation.precedes(read))
                .filter(operation -> !demanded.equals(Version.NONE)
                        && demanded.equals(
                                operation.isRead() ? operation.position() : operation.version()))
                .toList();
        return sources.stream()
                        .anyMatch(source -> shards.of(source.command().key())
                                .equals(shards.of(read.command().key())))
                ? Optional.empty()
                : sources.stream()
                        .reduce((_, later) -> later)
                        .map(source -> new EventClaim.ForeignMarker(
                                read.invokedNanos(), read, demanded, source, shards));
    }
}
