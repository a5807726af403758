package dev.anachron.guest;

import java.util.List;

/**
 * An external program that runs as one node. The simulation feeds it input lines and virtual time.
 * It runs only during {@link #untilQuiet}.
 */
public interface Guest {
    /**
     * The first reading of a program's monotonic clock. It is not 0, since some programs take 0 to
     * mean "no time set".
     */
    long UP_NANOS = 1_000_000_000_000L;

    /** The wall clocks of programs begin at 2020-01-01, 00:00 UTC. */
    long EPOCH_NANOS = 1_577_836_800_000_000_000L;

    /**
     * Sets the program's two clocks, in nanoseconds since the start of the run. They stand still
     * until the next call.
     */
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

    /**
     * The lines that it has written to its standard error since this was last asked. Of a flood,
     * only the last ones.
     */
    List<String> errorLines();

    /** The beginning of a line that it has not ended yet; empty if there is none. */
    String unfinished();

    /**
     * When the program's next timed wait ends, by its monotonic clock; {@link Long#MAX_VALUE} for
     * never.
     */
    long wakesAtNanos();

    /** Whether the program waits by the machine's clock, which the simulation does not know. */
    boolean keepsTime();

    /**
     * Whether the program still runs but can no longer write its output. This check may be slow.
     */
    boolean isMute();

    /** Stops the program at once. */
    void end();
}
