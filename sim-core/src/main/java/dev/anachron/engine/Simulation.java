package dev.anachron.engine;

import dev.anachron.base.SimTime;
import dev.anachron.engine.cluster.Watch;
import dev.anachron.engine.recording.SentAsIs;
import dev.anachron.scenario.Setup;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceSink;
import dev.anachron.trace.TraceStore;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns a set-up and a seed into a {@link Run}. The same set-up and seed make the same run on every
 * machine. Options say where the trace is kept and who may stop the run:
 *
 * <pre>{@code
 * Run run = Simulation.run(setup, 7);
 * Run long = Simulation.of(setup, 7).into(store).overseenBy(overseer).run();
 * }</pre>
 */
public final class Simulation {
    private static final int EVENTS_PER_REPORT = 4_096;

    private final Setup setup;
    private final long seed;
    /** Makes the store for the trace; null for a run without one. */
    private final @Nullable Supplier<TraceStore> stores;

    private final @Nullable LongConsumer overseer;
    private final @Nullable Turn turn;
    /** The greatest number of events of a run whose nodes are watched; 0 for none. */
    private final long maxWatchedEvents;
    /** Receives the time that the run has reached; null for none. */
    private final @Nullable LongConsumer listener;

    /**
     * An instant from which all random draws change.
     *
     * @param atNanos events before this instant are as they would be without the turn; events at
     *     this instant are not
     * @param seed decides all draws from then on
     */
    public record Turn(long atNanos, long seed) {}

    private Simulation(
            Setup setup,
            long seed,
            @Nullable Supplier<TraceStore> stores,
            @Nullable LongConsumer overseer,
            @Nullable Turn turn,
            long maxWatchedEvents,
            @Nullable LongConsumer listener) {
        this.setup = setup;
        this.seed = seed;
        this.stores = stores;
        this.overseer = overseer;
        this.turn = turn;
        this.maxWatchedEvents = maxWatchedEvents;
        this.listener = listener;
    }

    /** A simulation that keeps its whole trace in memory, unless an option says otherwise. */
    public static Simulation of(Setup setup, long seed) {
        return new Simulation(setup, seed, TraceStore::inMemory, null, null, 0, null);
    }

    /** Runs the set-up to its end and keeps the whole trace in memory. */
    public static Run run(Setup setup, long seed) {
        return of(setup, seed).run();
    }

    /** Keeps the trace in this store. */
    public Simulation into(TraceStore store) {
        return new Simulation(setup, seed, () -> store, overseer, turn, maxWatchedEvents, listener);
    }

    /** Keeps only the history and the hash of the trace. */
    public Simulation withoutTrace() {
        return new Simulation(setup, seed, null, overseer, turn, maxWatchedEvents, listener);
    }

    /**
     * The overseer gets the number of events before each event, and can stop the run by throwing.
     * It is skipped while a storm builds up.
     */
    public Simulation overseenBy(LongConsumer other) {
        return new Simulation(setup, seed, stores, other, turn, maxWatchedEvents, listener);
    }

    /**
     * Runs as before up to the turn, and differently from then on. A message that is under way
     * still arrives as planned.
     */
    public Simulation turning(Turn at) {
        return new Simulation(setup, seed, stores, overseer, at, maxWatchedEvents, listener);
    }

    /**
     * Also records the states of the nodes, unless the trace gets longer than this. It saves the
     * second run of {@link SecondLook#watched}.
     */
    public Simulation watchedUpTo(long events) {
        return new Simulation(setup, seed, stores, overseer, turn, events, listener);
    }

    /**
     * After each few thousand events this listener hears the time that the run has reached, in
     * nanoseconds.
     */
    public Simulation telling(LongConsumer other) {
        return new Simulation(setup, seed, stores, overseer, turn, maxWatchedEvents, other);
    }

    /** Runs the set-up to its end. */
    public Run run() {
        return run(false);
    }

    /** Runs the set-up, on request only to the instant in which a node breaks a rule of steps. */
    public Run run(boolean endsAtBrokenRule) {
        TraceStore store = stores == null ? null : stores.get();
        TraceSink sink =
                store == null ? null : SentAsIs.before(store, setup.cluster().protocol());
        Patience stateBudget = new Patience(maxWatchedEvents);
        Kernel kernel = new Kernel(setup, seed, true, sink);
        kernel.endsAtBrokenRule = endsAtBrokenRule;
        Watch watch = maxWatchedEvents == 0 ? null : kernel.watch(stateBudget);
        if (turn != null) {
            kernel.turn(turn);
        }
        Run run = kernel.run(
                listener == null ? overseer : telling(listener, kernel),
                hash -> store == null
                        ? Trace.notKept(hash)
                        : new Trace(store.events(), hash, setup.cluster().shards()));
        if (watch == null || store == null || stateBudget.isOver()) {
            return run;
        }
        return store.events().size() <= maxWatchedEvents
                ? run.with(watch.states(SimTime.NEVER))
                : run;
    }

    private LongConsumer telling(LongConsumer timeListener, Kernel kernel) {
        LongConsumer first = overseer == null ? events -> {} : overseer;
        return events -> {
            first.accept(events);
            if (events % EVENTS_PER_REPORT == 0) {
                timeListener.accept(kernel.loop.nowNanos());
            }
        };
    }

    /**
     * Allows only a limited number of recorded states, so that a long run does not fill the memory.
     */
    private static final class Patience implements LongPredicate {
        private long remaining;

        Patience(long remaining) {
            this.remaining = remaining;
        }

        @Override
        public boolean test(long atNanos) {
            return remaining-- > 0;
        }

        boolean isOver() {
            return remaining < 0;
        }
    }
}
