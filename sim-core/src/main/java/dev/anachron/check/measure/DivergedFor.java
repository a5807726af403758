package dev.anachron.check.measure;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Family;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The longest time after the last fault for which running, connected replicas disagreed about one
 * write. The facts of the nodes show that. Only without such facts do reads count, since a read may
 * be old on purpose.
 */
public record DivergedFor() implements Measure {
    @Override
    public String key() {
        return "diverged-for";
    }

    @Override
    public Family family() {
        return Family.NONE;
    }

    @Override
    public MeasureWording words() {
        return MeasureWording.amount(
                "time of disagreement", "replicas disagreed about a write for #");
    }

    @Override
    public String summary() {
        return "The longest time after the last fault for which a running replica lacked a write"
                + " that a connected one had, in milliseconds. It is measured only if `expect` or"
                + " `converge-within` asks for it.";
    }

    @Override
    public String unit() {
        return "ms";
    }

    @Override
    public double measure(Dossier run) {
        long calmNanos = run.trace().lastEffectiveFaultNanos().orElse(0);
        long longestNanos = 0;
        for (Dossier part : run.parts()) {
            if (!hasFinalRing(part, calmNanos)) {
                return Double.NaN;
            }
            List<List<NodeId>> groups = connectedGroups(part);
            if (SpreadingWrites.areNoted(part)) {
                for (List<NodeId> group : groups) {
                    longestNanos = Math.max(
                            longestNanos, SpreadingWrites.longestNanos(part, group, calmNanos));
                }
            } else if (groups.equals(List.of(part.shard().nodes()))) {
                // With an absent node, a read may lack a write that only this node has.
                longestNanos = Math.max(longestNanos, longestByReadsNanos(part, calmNanos));
            }
        }
        return SimTime.toMillis(longestNanos);
    }

    /** Until nodes read from the new replicas of an object, these may rightly lack it. */
    private static boolean hasFinalRing(Dossier part, long atNanos) {
        for (Noted noted : part.trace().events().noted(Fact.Ring.class)) {
            if (noted.fact() instanceof Fact.Ring ring
                    && ring.step() != Fact.Ring.Step.WRITES_TO_BOTH) {
                return noted.atNanos() <= atNanos;
            }
        }
        return part.load().replicas().equals(part.load().finalReplicas());
    }

    /** The honest nodes that run in the end, in groups without a cut link. */
    private static List<List<NodeId>> connectedGroups(Dossier part) {
        Set<NodeId> absent = new LinkedHashSet<>(part.trace().aftermath().liars());
        part.timeline().faults().stream()
                .filter(fault -> fault.ended() == null)
                .map(fault -> fault.began().description())
                .filter(fault -> fault.type().effect() == FaultType.Effect.HOLDS
                        || fault.type() == FaultType.REMOVAL)
                .forEach(fault -> absent.addAll(fault.parties()));
        Set<List<NodeId>> cuts = new LinkedHashSet<>(part.trace().aftermath().cutLinks());
        List<List<NodeId>> groups = new ArrayList<>();
        for (NodeId node : part.shard().nodes()) {
            if (absent.contains(node) || part.timeline().stop(node, part.endNanos()) != null) {
                continue;
            }
            groups.stream()
                    .filter(group ->
                            group.stream().noneMatch(other -> cuts.contains(List.of(other, node))))
                    .findFirst()
                    .ifPresentOrElse(
                            group -> group.add(node),
                            () -> groups.add(new ArrayList<>(List.of(node))));
        }
        return groups;
    }

    /** The longest time for which reads lacked a write that an earlier read had shown. */
    private static long longestByReadsNanos(Dossier run, long calmNanos) {
        // The replicas may well agree that a lost write is gone.
        Set<String> withLosses = new TreeSet<>();
        Losses.writes(run).forEach(write -> withLosses.add(write.command().key()));
        Map<String, NavigableSet<Long>> freshNanos = new LinkedHashMap<>();
        long longestNanos = 0;
        for (ReadStaleness staleness : Staleness.of(run)) {
            Operation read = staleness.read();
            String key = read.command().key();
            if (read.invokedNanos() < calmNanos || withLosses.contains(key)) {
                continue;
            }
            NavigableSet<Long> fresh = freshNanos.computeIfAbsent(key, _ -> new TreeSet<>());
            long sinceNanos = Math.max(calmNanos, read.invokedNanos() - staleness.staleNanos());
            if (!staleness.stale()) {
                fresh.add(read.invokedNanos());
            } else if (fresh.higher(sinceNanos) != null) {
                longestNanos = Math.max(longestNanos, read.invokedNanos() - sinceNanos);
            }
        }
        return longestNanos;
    }
}
