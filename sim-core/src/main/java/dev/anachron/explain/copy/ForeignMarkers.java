package dev.anachron.explain.copy;

import dev.anachron.base.Shards;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.explain.Claim;
import dev.anachron.explain.EventClaim;
import dev.anachron.history.Operation;
import dev.anachron.spi.Request;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.List;
import java.util.Optional;

/**
 * Finds reads whose client demanded a minimum log position (its marker) that came from another
 * shard, and so means nothing in this shard.
 */
public final class ForeignMarkers {
    private ForeignMarkers() {}

    /**
     * The claim that a read demanded a place in the log of another shard, because its client keeps
     * one marker for all shards; empty if it did not.
     */
    public static Optional<Claim> of(Operation read, Dossier run) {
        Shards shards = run.trace().shards();
        Version demanded = shards.divided() ? demandedPlace(read, run.trace()) : Version.NONE;
        if (demanded.equals(Version.NONE)) {
            return Optional.empty();
        }
        List<Operation> sources = run.history().operations().stream()
                .filter(earlier ->
                        earlier.ok() && earlier.sameClient(read) && earlier.precedes(read))
                .filter(earlier ->
                        demanded.equals(earlier.isRead() ? earlier.position() : earlier.version()))
                .toList();
        Shards.Shard home = shards.of(read.command().key());
        if (sources.isEmpty()
                || sources.stream()
                        .anyMatch(source -> shards.of(source.command().key()).equals(home))) {
            return Optional.empty();
        }
        return Optional.of(new EventClaim.ForeignMarker(
                read.invokedNanos(), read, demanded, sources.getLast(), shards));
    }

    private static Version demandedPlace(Operation read, Trace trace) {
        return trace.of(Sent.class)
                .filter(sent ->
                        sent.atNanos() >= read.invokedNanos() && sent.from().equals(read.client()))
                .findFirst()
                .map(sent -> sent.message() instanceof Request request
                        ? request.atLeast()
                        : Version.NONE)
                .orElse(Version.NONE);
    }
}
