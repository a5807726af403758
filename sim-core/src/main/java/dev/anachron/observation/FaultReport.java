package dev.anachron.observation;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Targets;
import dev.anachron.history.Operation;
import dev.anachron.trace.FaultType;

import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * What one strike of a fault did in a run: when it began and ended, whom it hit, and how many
 * effects it had. Reports and pictures read it.
 *
 * @param atNanos when it struck
 * @param untilNanos when it healed; the end of the run if it did not
 * @param what its notation in the trace, with resolved targets
 * @param parties the nodes and clients that it affected
 * @param nobody target words that matched no node when it struck
 * @param effects the number of its effects by kind; empty if it had none
 * @param links its effects on links
 * @param number the number by which the trace's events refer to this strike
 * @param planned the number of the fault in the scenario; for a later strike of a recurring fault,
 *     that of the first one
 * @param label the fault in words: {@code messages to n3 delayed by 80 ms}
 * @param roles its targets that depend on which node led
 */
public record FaultReport(
        long atNanos,
        long untilNanos,
        String what,
        List<NodeId> parties,
        List<String> nobody,
        SortedMap<String, Long> effects,
        List<Gripped> links,
        int number,
        int planned,
        FaultType type,
        String label,
        List<RoleTarget> roles) {
    /** Target words that stand for several nodes. */
    private static final List<String> PLURAL = List.of("followers", "backups", Targets.CLIENTS);

    /** A report with only the time, notation, parties and effects of a fault. */
    public FaultReport(
            long atNanos,
            long untilNanos,
            String what,
            List<NodeId> parties,
            SortedMap<String, Long> effects) {
        this(
                atNanos,
                untilNanos,
                what,
                parties,
                List.of(),
                effects,
                List.of(),
                0,
                0,
                FaultType.OTHER,
                what,
                List.of());
    }

    /** {@code partition nobody | n1 n2 at 100ms (leader was nobody)}. */
    public String strike() {
        String who = nobody.stream()
                .map(word ->
                        word + (PLURAL.contains(Targets.role(word)) ? " were" : " was") + " nobody")
                .collect(Collectors.joining(", "));
        return what + " at " + SimTime.span(atNanos) + (who.isEmpty() ? "" : " (" + who + ")");
    }

    /** Whether the operation was under way while this fault acted. */
    public boolean overlaps(Operation operation) {
        return operation.invokedNanos() < untilNanos && operation.returnedNanos() > atNanos;
    }

    public boolean hadEffect() {
        return effects.values().stream().anyMatch(count -> count > 0);
    }

    /**
     * A link that a fault affects.
     *
     * @param cut whether it delivers nothing; otherwise only some of its messages are affected
     */
    public record Gripped(NodeId from, NodeId to, boolean cut) implements Comparable<Gripped> {
        @Override
        public int compareTo(Gripped other) {
            int byFrom = from.compareTo(other.from);
            int byTo = to.compareTo(other.to);
            return byFrom != 0 ? byFrom : byTo != 0 ? byTo : Boolean.compare(cut, other.cut);
        }
    }

    /**
     * What a target such as {@code followers} meant when its fault struck.
     *
     * @param hadLeader whether any node led then
     */
    public record RoleTarget(String word, List<NodeId> nodes, boolean hadLeader) {}
}
