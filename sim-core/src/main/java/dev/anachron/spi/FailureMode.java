package dev.anachron.spi;

import java.util.List;

/**
 * A way in which the world can fail a protocol. Each fault causes some of them, and each protocol
 * tolerates some.
 */
public enum FailureMode {
    /** Messages, processes or disks take longer. */
    DELAY,
    /** Messages do not arrive. */
    LOSS,
    /** Messages arrive twice. */
    DUPLICATION,
    /** Messages overtake each other on a link that keeps their order otherwise. */
    REORDERING,
    /** Processes stop, and may start again with all that they had saved. */
    CRASH,
    /** Clocks are wrong, or timers fire early. */
    WRONG_CLOCKS,
    /** An operator changes the members or the leader. */
    RECONFIGURATION,
    /** Disks lose what they had reported as saved. */
    STORAGE_LOSS,
    /** Messages of correct senders arrive with other content. */
    CORRUPTION,
    /** Nodes do not follow the protocol. */
    TRAITORS;

    /** The failures of an asynchronous network and of processes that recover, and wrong clocks. */
    public static final List<FailureMode> BENIGN =
            List.of(DELAY, LOSS, DUPLICATION, REORDERING, CRASH, WRONG_CLOCKS, RECONFIGURATION);
}
