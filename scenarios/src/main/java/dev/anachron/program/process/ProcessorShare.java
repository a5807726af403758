package dev.anachron.program.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures how much of the processor time that some threads wanted they got, from their
 * {@code schedstat} in {@code /proc}.
 */
final class ProcessorShare {
    /** Even on a hopelessly busy machine, a limit is reached. */
    private static final double LEAST = 1.0 / 30;

    private final long capacityNanos;
    private Map<Path, Times> before = Map.of();

    private record Times(long ranNanos, long waitedNanos) {
        static final Times NONE = new Times(0, 0);
    }

    /** Takes the time that all processors together have between two calls. */
    ProcessorShare(long capacityNanos) {
        this.capacityNanos = capacityNanos;
    }

    /** The share since the last call, at most 1. It is 1 if the system does not show it. */
    double of(List<Path> threads) {
        Map<Path, Times> now = new HashMap<>();
        long ranNanos = 0;
        long waitedNanos = 0;
        for (Path thread : threads) {
            Times times = timesOf(thread);
            Times earlier = before.getOrDefault(thread, Times.NONE);
            now.put(thread, times);
            ranNanos += Math.max(0, times.ranNanos() - earlier.ranNanos());
            waitedNanos += Math.max(0, times.waitedNanos() - earlier.waitedNanos());
        }
        before = now;
        // Beyond the capacity, threads wait for each other, which must not prolong a hang.
        long wantedNanos = Math.min(capacityNanos, ranNanos + waitedNanos);
        return ranNanos >= wantedNanos ? 1 : Math.max(LEAST, (double) ranNanos / wantedNanos);
    }

    private static Times timesOf(Path thread) {
        try {
            String[] fields = Files.readString(thread.resolve("schedstat")).split(" ", -1);
            return fields.length < 3
                    ? Times.NONE
                    : new Times(Long.parseLong(fields[0]), Long.parseLong(fields[1]));
        } catch (IOException | NumberFormatException e) {
            return Times.NONE; // the thread has ended, or the system does not show it
        }
    }
}
