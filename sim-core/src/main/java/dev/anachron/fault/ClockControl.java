package dev.anachron.fault;

/** A fault's access to the clocks of a node: the wall clock, the monotonic one, or both. */
public interface ClockControl {
    /**
     * From now on, both clocks gain this many nanoseconds per second; a negative number makes them
     * slow.
     */
    void drift(long driftPpb);

    /** Stops both clocks. */
    void freeze();

    /** Ends this fault's effect on the speed of the clocks. Another fault may still affect it. */
    void runAsBefore();

    /** From now on, the wall clock is ahead by this much more; a negative number sets it back. */
    void jump(long nanos);

    /** Sets the wall clock to true time. */
    void step();

    /** Corrects the wall clock by this many nanoseconds per second until it is right. */
    void slew(long ppb);
}
