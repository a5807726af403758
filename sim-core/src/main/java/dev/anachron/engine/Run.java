package dev.anachron.engine;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Targets;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.States;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.Visibility;

import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The result of simulating a set-up from a seed, as a value.
 *
 * @param seed the seed
 * @param simulatedNanos how much virtual time passed
 * @param events how many events the loop took from its queue
 * @param history what the clients saw
 * @param trace everything that happened, and its hash
 * @param messages how many were sent, delivered and lost
 * @param faults what went wrong, in the order of striking
 * @param draws how many words each random stream gave, by its name
 * @param states the states of the nodes; empty unless they were watched
 */
public record Run(
        long seed,
        long simulatedNanos,
        long events,
        History history,
        Trace trace,
        Messages messages,
        List<FaultReport> faults,
        SortedMap<String, Long> draws,
        States states) {

    /** A run whose nodes were not watched. */
    public Run(
            long seed,
            long simulatedNanos,
            long events,
            History history,
            Trace trace,
            Messages messages,
            List<FaultReport> faults,
            SortedMap<String, Long> draws) {
        this(seed, simulatedNanos, events, history, trace, messages, faults, draws, States.NONE);
    }

    /** Counts of messages, those between clients and nodes included. */
    public record Messages(long sent, long delivered, long dropped) {}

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

    /**
     * The report on one fault.
     *
     * @param atNanos when it struck
     * @param untilNanos when it healed; the end of the run if it did not
     * @param what its notation in the trace, with resolved targets
     * @param parties the nodes and clients that it affected
     * @param nobody target words that matched no node when it struck
     * @param effects the number of its effects by kind; empty if it had none
     * @param links its effects on links
     * @param number the number of its events in the trace
     * @param planned the number of the fault in the scenario; for a later strike of a recurring
     *     fault, that of the first one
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

        /** A report on a fault that names no role. */
        public FaultReport(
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
                String label) {
            this(
                    atNanos,
                    untilNanos,
                    what,
                    parties,
                    nobody,
                    effects,
                    links,
                    number,
                    planned,
                    type,
                    label,
                    List.of());
        }

        /** A report on a fault whose label is its notation. */
        public FaultReport(
                long atNanos,
                long untilNanos,
                String what,
                List<NodeId> parties,
                List<String> nobody,
                SortedMap<String, Long> effects,
                List<Gripped> links,
                int number,
                int planned,
                FaultType type) {
            this(
                    atNanos,
                    untilNanos,
                    what,
                    parties,
                    nobody,
                    effects,
                    links,
                    number,
                    planned,
                    type,
                    what);
        }

        /** A report on a fault of no known type. */
        public FaultReport(
                long atNanos,
                long untilNanos,
                String what,
                List<NodeId> parties,
                List<String> nobody,
                SortedMap<String, Long> effects,
                List<Gripped> links,
                int number,
                int planned) {
            this(
                    atNanos,
                    untilNanos,
                    what,
                    parties,
                    nobody,
                    effects,
                    links,
                    number,
                    planned,
                    FaultType.OTHER);
        }

        /** A report on a fault with the number 0. */
        public FaultReport(
                long atNanos,
                long untilNanos,
                String what,
                List<NodeId> parties,
                List<String> nobody,
                SortedMap<String, Long> effects,
                List<Gripped> links) {
            this(atNanos, untilNanos, what, parties, nobody, effects, links, 0, 0, FaultType.OTHER);
        }

        /** A report on a fault without links. */
        public FaultReport(
                long atNanos,
                long untilNanos,
                String what,
                List<NodeId> parties,
                List<String> nobody,
                SortedMap<String, Long> effects) {
            this(atNanos, untilNanos, what, parties, nobody, effects, List.of());
        }

        /** A fault whose target words all matched a node. */
        public FaultReport(
                long atNanos,
                long untilNanos,
                String what,
                List<NodeId> parties,
                SortedMap<String, Long> effects) {
            this(atNanos, untilNanos, what, parties, List.of(), effects);
        }

        /** {@code partition nobody | n1 n2 at 100ms (leader was nobody)}. */
        public String strike() {
            String who = nobody.stream()
                    .map(word -> word + (PLURAL.contains(Targets.role(word)) ? " were" : " was")
                            + " nobody")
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

        /** The earlier name of {@link #hadEffect()}. */
        public boolean bit() {
            return hadEffect();
        }
    }

    /** This run with the measured visibility. */
    Run with(Visibility measured) {
        return with(trace.with(measured));
    }

    /** This run with a longer trace. */
    Run with(Trace more) {
        return new Run(
                seed, simulatedNanos, events, history, more, messages, faults, draws, states);
    }

    /** This run with the states of its nodes. */
    public Run with(States seen) {
        return new Run(seed, simulatedNanos, events, history, trace, messages, faults, draws, seen);
    }

    /** Whether the fault of this strike had any effect. */
    public boolean hadEffect(FaultChanged strike) {
        return faults.stream()
                .anyMatch(fault -> fault.hadEffect() && fault.number() == strike.fault());
    }

    /** The earlier name of {@link #hadEffect(FaultChanged)}. */
    public boolean bit(FaultChanged strike) {
        return hadEffect(strike);
    }

    /** The number in the scenario of the fault that struck then; -1 if the run has none. */
    public int planned(FaultChanged strike) {
        return faults.stream()
                .filter(fault -> fault.number() == strike.fault())
                .mapToInt(FaultReport::planned)
                .findFirst()
                .orElse(-1);
    }

    /** Whether faults were planned, but none had any effect. */
    public boolean vacuous() {
        return !faults.isEmpty() && faults.stream().noneMatch(FaultReport::hadEffect);
    }
}
