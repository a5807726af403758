package dev.anachron.search.explore;

import dev.anachron.spi.Durable;
import dev.anachron.spi.Timer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a party between two events, with the events that first led to it. A node cannot be
 * copied, but it can be created again by repeating these.
 */
final class LocalState {
    final int party;
    final long code;
    /** The previous state; null at the start. */
    final @Nullable LocalState before;

    final @Nullable Input input;
    /** The content of its disk. */
    final List<Durable> saved;
    /** The timers that are set. */
    final List<Timer> timers;

    /** The results of events in this state, as far as they were needed. */
    final Numbered<Transition> taken = new Numbered<>();

    final @Nullable Transition[] fired;

    @Nullable
    Transition restarted;

    LocalState(
            int party,
            long code,
            @Nullable LocalState before,
            @Nullable Input input,
            List<Durable> saved,
            List<Timer> timers) {
        this.party = party;
        this.code = code;
        this.before = before;
        this.input = input;
        this.saved = saved;
        this.timers = timers;
        this.fired = new Transition[timers.size()];
    }
}
