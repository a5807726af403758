package dev.anachron.spi;

import dev.anachron.base.Described;

/**
 * A timer is a record that carries its term or round, so that a node can tell a late one from a
 * current one. It is known by its value: setting an equal one again replaces it. It describes
 * itself as its name and values: {@code Heartbeat term=3}.
 */
public interface Timer extends Described {
    /** The first word of a timer's description, by which scenarios and stories name it. */
    static String nameOf(Timer timer) {
        String text = timer.text() + " ";
        return text.substring(0, text.indexOf(' '));
    }

    /**
     * Whether the timer fires even while the node waits for its disk; see {@link Message#isUrgent}.
     */
    default boolean isPunctual() {
        return false;
    }

    /**
     * Whether the trace and the hash of a run include its firing. A timer that only checks whether
     * something is due may fire any number of times without an effect, and returns false.
     */
    default boolean isTraced() {
        return true;
    }
}
