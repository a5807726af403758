package dev.anachron.engine;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.SimTime;
import dev.anachron.engine.cluster.Watch;
import dev.anachron.engine.recording.Recorder;
import dev.anachron.observation.Observer;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Protocol;
import dev.anachron.trace.InsightEvents;
import dev.anachron.trace.PrefixHash;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceSink;
import dev.anachron.trace.TraceStore;
import dev.anachron.trace.WarsLatencies;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a run from its seed to get data that the first run did not keep. Few runs need this, so
 * it is cheaper than keeping everything in every run.
 */
public final class SecondLook {
    private SecondLook() {}

    /**
     * Runs the set-up and keeps only insights (facts, crashes, faults). If a checker reads any
     * other event, the run is repeated with its whole trace.
     *
     * @param stores creates a new store for each run
     */
    public static Run onDemand(
            Supplier<TraceStore> stores, Setup setup, long seed, LongConsumer overseer) {
        return onDemand(stores, setup, seed, overseer, null);
    }

    /**
     * As {@link #onDemand}, for a search: an observer sees the run and may end it early. The run
     * has no valid hash, which saves time.
     */
    public static Run observed(Setup setup, long seed, LongConsumer overseer, Observer observer) {
        return onDemand(TraceStore::inMemory, setup, seed, overseer, observer);
    }

    private static Run onDemand(
            Supplier<TraceStore> stores,
            Setup setup,
            long seed,
            LongConsumer overseer,
            @Nullable Observer observer) {
        TraceStore store = stores.get();
        // Without a leader, the order of writes depends on their calls.
        boolean withCalls = setup.cluster()
                .service(setup.cluster().shards().all().getFirst())
                .writesAnywhere();
        Kernel kernel = new Kernel(setup, seed, observer == null, new TraceSink() {
            @Override
            public void take(TraceEvent event) {
                store.take(event);
            }

            @Override
            public boolean wantsInsightsOnly() {
                return true;
            }

            @Override
            public boolean wantsCalls() {
                return withCalls;
            }
        });
        Recorder recorder = kernel.recorder;
        if (observer != null) {
            kernel.observedBy(observer);
        }
        return kernel.run(
                overseer,
                hash -> new Trace(
                        new InsightEvents(
                                store.events(),
                                withCalls,
                                recorder.messages().sent(),
                                recorder.lastNanos(),
                                recorder.longestQueue(),
                                recorder.aboutLeaders(),
                                () -> Simulation.of(setup.lasting(kernel.loop.nowNanos()), seed)
                                        .overseenBy(overseer)
                                        .into(stores.get())
                                        .run()
                                        .trace()
                                        .events()),
                        hash,
                        setup.cluster().shards()));
    }

    /**
     * Adds the measured visibility of writes to a run, by repeating it until the set-up's probe has
     * made all its trials. If the given run ends sooner, it is continued. Without a probe, the run
     * is returned as it is.
     */
    public static Run probed(Run run, Setup setup) {
        Setup.Probing probing = setup.probing();
        if (probing.clients().isEmpty() || !run.trace().visibility().isEmpty()) {
            return run;
        }
        WarsLatencies latencies = new WarsLatencies(probing.clients(), probing.trials());
        Setup longer = setup.lasting(probing.endNanos());
        Kernel kernel = new Kernel(longer, run.seed(), false, latencies);
        kernel.runUntil(latencies::enough);
        long endNanos = kernel.loop.nowNanos();
        Run whole = endNanos <= run.simulatedNanos()
                ? run
                : onDemand(TraceStore::inMemory, setup.lasting(endNanos), run.seed(), _ -> {})
                        .continuing(run);
        return whole.with(latencies.visibility(probing.stepNanos(), endNanos));
    }

    /**
     * The run with the states of its nodes.
     *
     * @param wanted the moments at which states are needed, since keeping all changes may take too
     *     much memory
     */
    public static Run watched(Run run, Setup setup, LongPredicate wanted) {
        return watched(run, setup, wanted, SimTime.NEVER);
    }

    /**
     * The run with the states of its nodes, for which a long run is repeated only in part.
     *
     * @param untilNanos no later moment is wanted
     */
    public static Run watched(Run run, Setup setup, LongPredicate wanted, long untilNanos) {
        Protocol protocol = setup.cluster().protocol();
        if (protocol.repeatability() == Protocol.Repeatability.NONE) {
            return run;
        }
        Kernel kernel = new Kernel(setup, run.seed(), true, null);
        Watch watch = kernel.watch(wanted);
        if (repeats(kernel, run, untilNanos)) {
            return run.with(
                    watch.states(untilNanos < run.simulatedNanos() ? untilNanos : SimTime.NEVER));
        }
        if (protocol.repeatability() == Protocol.Repeatability.CERTAIN) {
            throw new IllegalStateException("a run that is looked at is another run");
        }
        return run;
    }

    /**
     * Whether the repetition equals the run. It simulates up to the run's first recorded hash after
     * this moment, and compares that hash.
     */
    private static boolean repeats(Kernel kernel, Run run, long untilNanos) {
        List<PrefixHash> known = run.trace().aftermath().prefixHashes();
        int next = BinarySearch.firstIndex(known, prefix -> prefix.atNanos() > untilNanos);
        if (next == known.size()) {
            return kernel.run(null, Trace::notKept)
                    .trace()
                    .hash()
                    .equals(run.trace().hash());
        }
        List<PrefixHash> again = kernel.recorder.prefixHashes;
        kernel.runUntil(() -> again.size() > next);
        return again.contains(known.get(next));
    }
}
