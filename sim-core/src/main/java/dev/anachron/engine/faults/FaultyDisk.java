package dev.anachron.engine.faults;

import dev.anachron.base.Latency;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.engine.process.SimProcess;
import dev.anachron.fault.DiskControl;

/** A fault's access to the disk of one process. */
record FaultyDisk(FaultWorld fault, int index, SimProcess process, long nowNanos)
        implements DiskControl {
    @Override
    public void slow(Latency more) {
        process.disk.slow(index, more, random());
    }

    @Override
    public void stall() {
        process.disk.stalledBy = process.disk.stalledBy.with(index);
    }

    @Override
    public void fill() {
        process.disk.fullBy = process.disk.fullBy.with(index);
    }

    @Override
    public void tear() {
        process.disk.records.tear(index);
    }

    @Override
    public void lose(double share) {
        process.disk.records.lose(index, share, random());
    }

    @Override
    public void rollBack(long nanos) {
        process.disk.records.rollBack(index, SimTime.plus(nowNanos, -nanos));
    }

    @Override
    public void rot(double share, boolean detected) {
        process.disk.records.rot(index, share, random(), detected);
    }

    @Override
    public void mend() {
        boolean wasFull = process.disk.fullBy.contains(index);
        process.disk.mend(index);
        if (process.disk.stalledBy.isEmpty()) {
            process.processor.stallEnded();
        }
        if (wasFull) {
            fault.endCrash(process.id);
        }
    }

    private RandomStream random() {
        return fault.random().child(process.id.name());
    }
}
