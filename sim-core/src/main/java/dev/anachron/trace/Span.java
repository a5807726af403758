package dev.anachron.trace;

import dev.anachron.base.SimTime;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import org.jspecify.annotations.Nullable;

/** The time from one event to another. */
public class Span<E extends Insight> {
    private final E began;
    private @Nullable Insight ended;

    public Span(E began, @Nullable Insight ended) {
        this.began = began;
        this.ended = ended;
    }

    /** Only the first end counts. */
    void end(Insight event) {
        ended = ended == null ? event : ended;
    }

    public E began() {
        return began;
    }

    /** Null if the span lasted to the end of the run. */
    public @Nullable Insight ended() {
        return ended;
    }

    public long fromNanos() {
        return began.atNanos();
    }

    /** {@link SimTime#NEVER} if it lasted to the end of the run. */
    public long toNanos() {
        return ended == null ? SimTime.NEVER : ended.atNanos();
    }

    /** Whether this change of a process ended it. */
    public boolean endedBy(ProcessChanged.Change change) {
        return ended instanceof ProcessChanged changed && changed.change() == change;
    }

    /** Whether the span lasted after all events of this instant. */
    public boolean contains(long nanos) {
        return fromNanos() <= nanos && nanos < toNanos();
    }

    /** How much of the time between two moments it took. */
    public long overlapNanos(long sinceNanos, long untilNanos) {
        return Math.max(0, Math.min(toNanos(), untilNanos) - Math.max(fromNanos(), sinceNanos));
    }
}
