package dev.anachron.workload;

import dev.anachron.base.Command;

import java.util.function.LongFunction;

/** The next action of a client within a piece of work. */
public sealed interface ClientStep {
    /** The piece of work is done. The client's pace determines when the next one begins. */
    ClientStep REST = new Rest();

    /** See {@link #REST}. */
    record Rest() implements ClientStep {}

    /** Sends a command. */
    record Ask(Command command) implements ClientStep {}

    /**
     * Works for this long by the client's own clock. A pause may strike during the work, which then
     * ends late.
     *
     * @param then returns the next step, given the time of the client's own clock
     */
    record Busy(long nanos, LongFunction<ClientStep> then) implements ClientStep {}
}
