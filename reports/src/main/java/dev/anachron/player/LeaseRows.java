package dev.anachron.player;

import dev.anachron.base.NodeId;
import dev.anachron.player.NodeStates.Lease;
import dev.anachron.spi.NodeState;
import dev.anachron.trace.Clocks;
import dev.anachron.trace.States;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Records for a film the parties' leases, and their promises to respect another's lease. Each end
 * is kept by the party's clock and in true time.
 */
final class LeaseRows {
    private final Tracks tracks;
    private final Clocks clocks;
    private final Map<Name, Track> leases = new LinkedHashMap<>();

    private record Name(NodeId party, String name, boolean byWallClock, boolean backing) {}

    LeaseRows(Tracks tracks, Clocks clocks) {
        this.tracks = tracks;
        this.clocks = clocks;
    }

    void read(States states) {
        for (States.Leased leased : states.leases()) {
            NodeState.Lease lease = leased.lease();
            if (lease != null) {
                Name name = new Name(
                        leased.node(), leased.name(), lease.byWallClock(), lease.backing());
                long trueEndNanos = clocks.whenShows(
                        leased.node(), lease.byWallClock(), lease.untilNanos(), leased.atNanos());
                track(name)
                        .step(
                                leased.atNanos(),
                                lease.untilNanos(),
                                ClockRows.orNever(trueEndNanos));
            } else {
                leases.keySet().stream()
                        .filter(name -> name.party().equals(leased.node())
                                && name.name().equals(leased.name()))
                        .forEach(name -> track(name).step(leased.atNanos(), 0L, leased.atNanos()));
            }
        }
    }

    private Track track(Name name) {
        return leases.computeIfAbsent(name, _ -> tracks.create(2));
    }

    List<Lease> rows(ToIntFunction<NodeId> partyNumber) {
        List<Lease> rows = new ArrayList<>();
        leases.forEach((name, track) -> {
            track.end();
            if (!track.isEmpty()) {
                rows.add(new Lease(
                        partyNumber.applyAsInt(name.party()),
                        name.name(),
                        name.byWallClock(),
                        name.backing(),
                        track.differences(),
                        track.numbers(0),
                        track.numbers(1)));
            }
        });
        return rows;
    }
}
