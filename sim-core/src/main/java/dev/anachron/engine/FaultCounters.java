package dev.anachron.engine;

import dev.anachron.storage.Disk;

/** Counts the effects of faults. Faults are known by their numbers. */
interface FaultCounters extends Disk.Toll {
    /** Stands for no fault. */
    int NOBODY = Disk.NOBODY;

    /** Counts an effect of a fault, for example {@code messagesDropped}. */
    @Override
    void count(int fault, String effect);

    /** Records a measured effect of a fault; the greatest value is kept. */
    void atLeast(int fault, String effect, long value);
}
