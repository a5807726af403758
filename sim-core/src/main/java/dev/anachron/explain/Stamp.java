package dev.anachron.explain;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;

/**
 * The version that a node gave to a client's change, with the clock reading behind it. Stories use
 * it to show how a wrong clock let an older write win.
 *
 * @param readNanos when the node began the step and read its clock; a step that waits for a disk
 *     ends later
 * @param stamper the party whose clock was read: the node, or else the client when it sent the
 *     change
 * @param value the value of the object in this version
 * @param unitNanos the time that one step of the version's number stands for; 0 if it is no
 *     timestamp
 * @param byClock whether the number is what the stamper's wall clock showed
 * @param errorNanos how far that clock was ahead then
 */
public record Stamp(
        long atNanos,
        long readNanos,
        NodeId node,
        NodeId client,
        NodeId stamper,
        Command command,
        Value value,
        Version version,
        long unitNanos,
        boolean byClock,
        long errorNanos) {

    public boolean isTime() {
        return unitNanos > 0;
    }

    /**
     * The version's number as text: a time such as {@code 1.505 s}, with enough digits to differ
     * from the other stamp, or else the plain number.
     */
    public String text(Stamp other) {
        return isTime()
                ? SimTime.moment(
                        version.position() * unitNanos, other.version.position() * unitNanos)
                : Long.toString(version.position());
    }

    /** {@code 500 ms ahead}. */
    public String error() {
        return error(errorNanos);
    }

    /**
     * This stamp, read as a time if the other stamp is one. A counter that competes with a
     * timestamp has been counted on from an earlier timestamp.
     */
    public Stamp comparedWith(Stamp other) {
        return isTime()
                ? this
                : new Stamp(
                        atNanos,
                        readNanos,
                        node,
                        client,
                        stamper,
                        command,
                        value,
                        version,
                        other.unitNanos,
                        false,
                        errorNanos);
    }

    /** {@code 500 ms ahead}. */
    public static String error(long aheadNanos) {
        return SimTime.length(Math.abs(aheadNanos)) + (aheadNanos > 0 ? " ahead" : " behind");
    }
}
