package dev.anachron.engine;

import dev.anachron.base.NodeId;
import dev.anachron.engine.process.SimProcess;
import dev.anachron.engine.process.Timers;
import dev.anachron.engine.transport.MessagesInFlight;
import dev.anachron.network.Envelope;
import dev.anachron.observation.FaultReport;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Timer;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceStore;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A run that ends at some moment, with the state in which its world is then. Nothing in it depends
 * on later events.
 *
 * @param inFlight the messages that can be intercepted, in the order of sending
 * @param faults those that have begun and have not ended
 */
public record RunSoFar(
        Run run, List<Party> parties, List<Envelope> inFlight, List<ActiveFault> faults) {
    /**
     * A node or a client.
     *
     * @param timer the name of its longest running timer; empty for none
     */
    public record Party(NodeId id, boolean up, boolean paused, String timer) {}

    /**
     * A fault that still acts.
     *
     * @param held the message that it has intercepted; null for none
     */
    public record ActiveFault(FaultReport report, @Nullable Envelope held) {}

    /** Simulates all events up to and including this instant. */
    public static RunSoFar of(Setup setup, long seed, long atNanos, LongConsumer overseer) {
        TraceStore store = TraceStore.inMemory();
        Kernel kernel = new Kernel(setup.lasting(atNanos), seed, true, store);
        MessagesInFlight messages = kernel.transport.inFlight();
        Run run = kernel.run(
                overseer,
                hash -> new Trace(store.events(), hash, setup.cluster().shards()));
        return new RunSoFar(
                run,
                kernel.processes.parties().stream()
                        .map(kernel.processes::get)
                        .map(RunSoFar::party)
                        .toList(),
                messages.all(),
                run.faults().stream()
                        .filter(fault -> !kernel.faults.fault(fault.number()).isOver())
                        .map(fault -> new ActiveFault(fault, messages.heldBy(fault.number())))
                        .toList());
    }

    private static Party party(SimProcess process) {
        Timers.Timeout longest = process.timers.longest();
        return new Party(
                process.id,
                process.life.isUp(),
                process.life.isPaused(),
                longest == null || longest.waiting ? "" : Timer.nameOf(longest.timer));
    }
}
