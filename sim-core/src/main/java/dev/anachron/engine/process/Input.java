package dev.anachron.engine.process;

import dev.anachron.engine.recording.Recorder;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.Outbox;

/** What a node handles in one step. */
sealed interface Input permits Delivery, Timers.Timeout, LifeCycle.Start {
    /** Records that the process begins to handle this input. */
    void begin(SimProcess process, Recorder recorder, long nowNanos);

    void handle(Node node, Outbox out);

    /** Whether this input overtakes a write to the disk; see {@link Message#isUrgent}. */
    default boolean isUrgent() {
        return false;
    }

    /** For messages to people: {@code handling its timer Heartbeat}. */
    String doing();
}
