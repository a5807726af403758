package dev.anachron.storage;

import java.util.List;

/**
 * Holds the writes of a node that does not wait for its disk, until the next flush.
 *
 * @param inProcess whether it is part of the process, so that a crash loses it; otherwise it is the
 *     page cache
 * @param sooner the rules for flushes before the regular one
 * @param handOverNanos how often the process hands its writes over to the page cache; 0 if it does
 *     so at once, or never
 */
public record Buffer(boolean inProcess, List<Sooner> sooner, long handOverNanos) {
    public static final Buffer PAGE_CACHE = new Buffer(false, List.of());

    /** A flush is due when this many writes wait, and the last flush is this old. */
    public record Sooner(long writes, long afterNanos) {}

    public Buffer {
        sooner = List.copyOf(sooner);
    }

    public Buffer(boolean inProcess, List<Sooner> sooner) {
        this(inProcess, sooner, 0);
    }
}
