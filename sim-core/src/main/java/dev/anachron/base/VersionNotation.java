package dev.anachron.base;

/**
 * Spells versions for readers: a reading of a clock in seconds, and any other as it is.
 *
 * @param unitNanos the time that one step of a version's number stands for; 0 if it is no timestamp
 */
public record VersionNotation(long unitNanos) {
    public static final VersionNotation PLAIN = new VersionNotation(0);

    public boolean isTime() {
        return unitNanos > 0;
    }

    /** {@code 1.505 s}, as precise as it takes to tell it from the other one; or {@code 7@2}. */
    public String text(Version version, Version other) {
        return isTime()
                ? SimTime.moment(version.position() * unitNanos, other.position() * unitNanos)
                : version.toString();
    }

    /** {@code timestamp 1.505 s} or {@code version 7@2}. */
    public String named(Version version, Version other) {
        return (isTime() ? "timestamp " : "version ") + text(version, other);
    }

    /** The clause that says why a replica ignored the version {@code lost} of an object. */
    public String kept(String key, Version kept, Version lost) {
        if (!isTime()) {
            return "it kept version " + kept + " of " + key + ", which won over " + lost;
        }
        return "it kept " + key + " with " + named(kept, lost) + ", which won "
                + (kept.position() == lost.position() ? "a tie" : "over " + text(lost, kept));
    }
}
