package dev.anachron.engine.process;

import dev.anachron.base.SimTime;
import dev.anachron.engine.loop.Alarm;
import dev.anachron.engine.loop.EventLoop;
import dev.anachron.engine.recording.Party;
import dev.anachron.engine.recording.Recorder;
import dev.anachron.network.Hop;
import dev.anachron.observation.SimulationException;
import dev.anachron.spi.Node;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Timer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The timers of one process, which go by its own clock. A timer that is reset for later keeps its
 * alarm, and sets it again when it rings too early. So a timer that is reset with every message
 * costs the queue nothing.
 */
public final class Timers {
    /**
     * {@link #longest} gives up beyond this many timers, as on an overloaded node, since it runs
     * after every handler.
     */
    private static final int SEARCHED_AT_MOST = 768;

    private static final Comparator<Timeout> BY_LENGTH = Comparator.comparingLong(
                    Timeout::lengthNanos)
            .thenComparingLong(timeout -> -timeout.generation);

    private final Party party;
    private final SimClock clock;
    private final EventLoop loop;
    private final Recorder recorder;
    private final Consumer<Input> whenDue;
    private final Map<Timer, Timeout> timeouts = new LinkedHashMap<>();

    /** The timer that was set last, which is usually the next, too. */
    private @Nullable Timeout latest;

    private int pruneAt;
    private long timesSet;

    /** One timer: an event while it runs, and an input when it is due. */
    public final class Timeout extends Alarm implements Input {
        public final Timer timer;

        /** Numbers the latest setting of this timer among all settings in the process, from 1. */
        public long generation;

        /** Whether the timer is due and waits for its process. */
        public boolean waiting;

        public long localSetNanos;
        boolean armed;
        private long localDueNanos;
        private long dueNanos;

        /**
         * When the timer would be due if no fault had changed the clock's speed since it was set.
         */
        private long properlyDueNanos;

        /** The input whose handler set it last. */
        private int cause;

        private @Nullable Hop setBy;

        private Timeout(Timer timer) {
            super(loop);
            this.timer = timer;
        }

        public long lengthNanos() {
            return localDueNanos - localSetNanos;
        }

        private void dueAt(long nanos) {
            dueNanos = nanos;
            if (nanos < atNanos()) {
                set(nanos);
            }
        }

        @Override
        protected void ring() {
            if (armed && dueNanos > loop.nowNanos()) {
                dueAt(dueNanos);
            } else if (armed) {
                waiting = true;
                whenDue.accept(this);
            }
        }

        @Override
        public void begin(SimProcess process, Recorder recorder, long nowNanos) {
            armed = false;
            waiting = false;
            clock.rang(dueNanos, properlyDueNanos);
            recorder.timerFired(dueNanos, party, timer, cause);
            if (!recorder.allowances.isOn()) {
                return;
            }
            long wayNanos = process.disk.lastFlushSince(dueNanos, nowNanos);
            int index = party.index();
            Hop hop = new Hop(setBy, null, index, index, dueNanos, wayNanos, nowNanos);
            recorder.allowances.fired(hop, timer);
        }

        @Override
        public void handle(Node node, Outbox out) {
            node.onTimer(timer, out);
        }

        @Override
        public boolean isUrgent() {
            return timer.isPunctual();
        }

        @Override
        public String text() {
            return "the timer " + timer.text() + " of " + party.id();
        }

        @Override
        public String doing() {
            return "handling its timer " + timer.text();
        }
    }

    Timers(Party party, SimClock clock, ProcessContext context, Consumer<Input> whenDue) {
        this.party = party;
        this.clock = clock;
        this.loop = context.loop();
        this.recorder = context.recorder();
        this.whenDue = whenDue;
    }

    void setOrCancel(Timer timer, long delayNanos) {
        long localNanos = clock.monotonicNanos();
        if (delayNanos == Effects.CANCEL) {
            cancel(timer);
        } else if (localNanos == SimTime.NEVER) {
            throw new SimulationException(
                    loop.nowNanos(),
                    party.id() + " sets its timer " + timer.text()
                            + " by a clock that shows more than"
                            + " the 292 years that virtual time can count");
        } else {
            arm(timer, SimTime.plus(localNanos, delayNanos));
            recorder.timerSet(party, timer, delayNanos);
        }
    }

    /** Sets a timer for an instant of this process's own clock. */
    public void arm(Timer timer, long localDueNanos) {
        Timeout timeout = find(timer);
        if (timeout == null || timeout.waiting) {
            timeout = replace(timer);
        }
        latest = timeout;
        timeout.generation = ++timesSet;
        timeout.armed = true;
        timeout.cause = recorder.cause();
        timeout.setBy = recorder.allowances.current();
        timeout.localSetNanos = clock.monotonicNanos();
        timeout.localDueNanos = localDueNanos;
        timeout.dueAt(clock.trueAt(localDueNanos));
        timeout.properlyDueNanos = clock.trueAtOwnPace(localDueNanos, timeout.dueNanos);
    }

    /**
     * Creates a new timeout for a timer. An earlier one that waits in the inbox stays there,
     * disarmed.
     */
    private Timeout replace(Timer timer) {
        if (timeouts.size() > pruneAt) {
            timeouts.values()
                    .removeIf(timeout -> !timeout.armed && timeout.atNanos() == SimTime.NEVER);
            pruneAt = 2 * timeouts.size() + 8;
        }
        Timeout fresh = new Timeout(timer);
        disarm(timeouts.put(timer, fresh));
        return fresh;
    }

    void cancel(Timer timer) {
        disarm(find(timer));
    }

    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    private @Nullable Timeout find(Timer timer) {
        return latest != null && latest.timer == timer ? latest : timeouts.get(timer);
    }

    private static void disarm(@Nullable Timeout timeout) {
        if (timeout != null) {
            timeout.armed = false;
        }
    }

    void clear() {
        timeouts.values().forEach(Timers::disarm);
        timeouts.clear();
        latest = null;
    }

    /** The timer of that name that is due first is due now; returns whether there is one. */
    public boolean timeout(String name) {
        Optional<Timeout> first = running()
                .filter(timeout ->
                        name.isEmpty() || (timeout.timer.text() + " ").startsWith(name + " "))
                .min(Comparator.comparingLong(timeout -> timeout.dueNanos));
        first.ifPresent(timeout -> {
            timeout.localDueNanos = clock.monotonicNanos();
            timeout.properlyDueNanos = loop.nowNanos();
            timeout.dueAt(loop.nowNanos());
        });
        return first.isPresent();
    }

    /** The run is over: timers that a slow or frozen clock has kept from ringing are late. */
    public void countPending() {
        running().forEach(timeout -> clock.rangNot(timeout.dueNanos, timeout.properlyDueNanos));
    }

    void clockChanged() {
        running().forEach(timeout -> timeout.dueAt(clock.trueAt(timeout.localDueNanos)));
    }

    /** The running timers, in the order in which they were set. */
    private Stream<Timeout> running() {
        return timeouts.values().stream()
                .filter(timeout -> timeout.armed && !timeout.waiting)
                .sorted(Comparator.comparingLong(timeout -> timeout.generation));
    }

    /**
     * The traced timer that was set for the longest time, and of several the first; null if none is
     * known.
     */
    public @Nullable Timeout longest() {
        if (timeouts.size() > SEARCHED_AT_MOST) {
            return null;
        }
        Timeout longest = null;
        for (Timeout timeout : timeouts.values()) {
            if (timeout.armed
                    && timeout.timer.isTraced()
                    && (longest == null || BY_LENGTH.compare(timeout, longest) > 0)) {
                longest = timeout;
            }
        }
        return longest;
    }
}
