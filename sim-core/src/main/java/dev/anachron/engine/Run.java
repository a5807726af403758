package dev.anachron.engine;

import dev.anachron.history.History;
import dev.anachron.observation.FaultReport;
import dev.anachron.observation.MessageCounts;
import dev.anachron.trace.States;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.Visibility;

import java.util.List;
import java.util.SortedMap;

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
        MessageCounts messages,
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
            MessageCounts messages,
            List<FaultReport> faults,
            SortedMap<String, Long> draws) {
        this(seed, simulatedNanos, events, history, trace, messages, faults, draws, States.NONE);
    }

    /** This run with the measured visibility. */
    public Run with(Visibility measured) {
        return with(trace.with(measured));
    }

    /**
     * This run with the hash and the number of events of its kept beginning, which a replay
     * compares.
     */
    Run continuing(Run kept) {
        return new Run(
                seed,
                simulatedNanos,
                kept.events,
                history,
                new Trace(trace.events(), kept.trace.hash(), trace.shards())
                        .with(trace.aftermath()),
                messages,
                faults,
                draws);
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
