package dev.anachron.cli.bench;

import com.sun.management.OperatingSystemMXBean;

import java.lang.management.ManagementFactory;

/**
 * Measures the processor time of this Java process: simulation, garbage collector and compiler
 * together. Other programs do not affect it, so it is steadier than real time.
 */
public final class Stopwatch {
    private final OperatingSystemMXBean system =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final long startNanos = system.getProcessCpuTime();

    /** The processor time since the start, at least one nanosecond. */
    public long nanos() {
        return Math.max(1, system.getProcessCpuTime() - startNanos);
    }
}
