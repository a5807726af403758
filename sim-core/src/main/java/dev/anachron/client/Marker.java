package dev.anachron.client;

import dev.anachron.base.Version;

/**
 * Remembers the newest versions that a session has read and written, in one log or of one object. A
 * {@link Guarantee} derives from them the oldest version that a read may return.
 */
final class Marker {
    private final boolean keepsOnlyLast;
    private Version read = Version.NONE;
    private Version written = Version.NONE;

    Marker(Markers rule) {
        this.keepsOnlyLast = rule == Markers.ONE;
    }

    Version read() {
        return read;
    }

    Version written() {
        return written;
    }

    void read(Version position) {
        read = keepsOnlyLast ? position : read.max(position);
    }

    void wrote(Version version) {
        written = keepsOnlyLast ? version : written.max(version);
    }

    /** Starts again, because the entries that the session has seen are lost. */
    void forget() {
        read = Version.NONE;
        written = Version.NONE;
    }
}
