package dev.anachron.player;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Version;

import java.util.List;

/** The versions of an object at one node, the oldest first. */
public record HeldVersions(List<Version> versions) implements Described {
    static final HeldVersions NONE = new HeldVersions(List.of());

    /** {@link Version#NONE} if there is none. */
    public Version newest() {
        return versions.isEmpty() ? Version.NONE : versions.get(versions.size() - 1);
    }

    @Override
    public void describe(Description to) {
        versions.forEach(to::value);
    }
}
