package dev.anachron.guest;

import java.util.List;

/**
 * A program at work as one node. It works while {@link #untilQuiet} is called, and then waits: for a line, or for a
 * moment of virtual time.
 */
public interface Guest {
    /** The monotonic clocks of programs begin here: some programs take 0 for no time at all. */
    long UP_NANOS = 1_000_000_000_000L;

    /** The wall clocks of programs begin at 2020-01-01, 00:00 UTC. */
    long EPOCH_NANOS = 1_577_836_800_000_000_000L;

    /** Both clocks of the program show this, in nanoseconds since the start of the run, until they are set again. */
    void setClocks(long monotonicNanos, long wallNanos);

    /** Ends all waits whose moment has come. */
    void wake();

    /** Puts a line on its standard input. */
    void tell(String line);

    /**
     * Lets it work until it waits.
     *
     * @return the lines that it wrote
     * @throws MisbehavedProgramException if it ends, or does not come to rest
     */
    List<String> untilQuiet();

    /** The lines that it has written to its standard error since this was last asked. Of a flood, only the last ones. */
    List<String> errorLines();

    /** The beginning of a line that it has not ended yet; empty if there is none. */
    String unfinished();

    /** When the program goes on by itself, by its monotonic clock; {@link Long#MAX_VALUE} for never. */
    long wakesAtNanos();

    /** Whether the program waits by the machine's clock, which the simulation does not know. */
    boolean keepsTime();

    /** Whether the program can no longer write, although it goes on. This may be slow to find out. */
    boolean isMute();

    /** Ends it, at whatever it is. */
    void end();
}
