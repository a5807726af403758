package dev.anachron.fault;

import dev.anachron.base.Latency;

/** A fault's access to the disk of a node. Each effect lasts until {@link #mend}. */
public interface DiskControl {
    /** From now on, each write takes this much longer. */
    void slow(Latency more);

    /** From now on, writes and their process wait until the end of the fault. */
    void stall();

    /** From now on, a write fails and stops the process. */
    void fill();

    /** The next power cut damages the current write, or else removes the last record. */
    void tear();

    /** Each write is lost with this probability at the next crash or power cut. */
    void lose(double share);

    /** At the next start, the disk has the content that it had this long ago. */
    void rollBack(long nanos);

    /**
     * Each record becomes unreadable with this probability.
     *
     * @param detected whether a checksum finds it at the next start
     */
    void rot(double share, boolean detected);

    /** Ends all effects that last. Processes that stopped because of a full disk start again. */
    void mend();
}
