package dev.anachron.report.warning;

import dev.anachron.base.CommandWords;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Change;
import dev.anachron.check.Dossier;
import dev.anachron.explain.evidence.Copies;
import dev.anachron.explain.evidence.VersionPresence;
import dev.anachron.history.Operation;
import dev.anachron.trace.TraceEvent.Delivered;

import java.util.List;
import java.util.Optional;

/**
 * Words a note on an acknowledged write that only nodes which stay down have. Such a write does not
 * count as lost, which may surprise a reader.
 */
final class StrandedWrite {
    private StrandedWrite() {}

    /**
     * Says where the write is; empty if a running node may have the write, or if no node runs at
     * all.
     */
    static Optional<String> sentence(Operation write, Dossier whole) {
        Dossier run = whole.part(write);
        List<NodeId> nodes = run.shard().nodes();
        List<NodeId> down = nodes.stream()
                .filter(node ->
                        run.timeline().crashes(node, 0).anyMatch(crash -> crash.ended() == null))
                .toList();
        Copies copies = new Copies(Change.of(write), run, SimTime.NEVER);
        List<NodeId> keepers = copies.keepers();
        if (keepers.isEmpty()
                || down.containsAll(nodes)
                || !down.containsAll(copies.holders())
                || copies.states.values().stream()
                        .anyMatch(state -> state.keepsHint(write.version()))
                || mayBeMerged(write, copies, run)) {
            return Optional.empty();
        }
        boolean single = keepers.size() == 1;
        return Optional.of((single ? "The only copy of " : "The only copies of ")
                + write.client().owner()
                + "'s " + CommandWords.owned(write.command())
                + (single ? " is on the disk of " : " are on the disks of ") + NodeId.list(keepers)
                + ", which stayed down. That does not count as a lost write.");
    }

    /**
     * A node that merges whole states notes only its newest version, so any message of a holder may
     * have given it the write.
     */
    private static boolean mayBeMerged(Operation write, Copies copies, Dossier run) {
        List<NodeId> holders = copies.holders();
        return copies.presence() instanceof VersionPresence versions
                && versions.merges()
                && run.trace()
                        .of(Delivered.class)
                        .anyMatch(got -> got.atNanos() > write.invokedNanos()
                                && holders.contains(got.from())
                                && !holders.contains(got.to())
                                && run.shard().nodes().contains(got.to()));
    }
}
