package dev.anachron.player;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Version;
import dev.anachron.base.VersionNotation;
import dev.anachron.base.crdt.Maps;

import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The versions of an object at one node.
 *
 * @param versions the oldest first; of very many, only the newest
 * @param count the number of all versions
 */
public record HeldVersions(List<Version> versions, int count) implements Described {
    static final HeldVersions NONE = new HeldVersions(List.of(), 0);

    /**
     * Of more versions only the {@link #NEWEST} are kept. A store that merges never drops one, and
     * each step of a film lists them again.
     */
    private static final int ALL_UP_TO = 500;

    private static final int NEWEST = 10;

    static HeldVersions of(SortedMap<Version, ?> all) {
        return new HeldVersions(
                all.size() <= ALL_UP_TO ? new LazyList<>(all.keySet()) : Maps.lastKeys(all, NEWEST),
                all.size());
    }

    /** The newest version; {@link Version#NONE} if there is none. */
    public Version newest() {
        return versions.isEmpty() ? Version.NONE : versions.getLast();
    }

    /** As many of the newest versions as fit into a cell of a table. */
    HeldVersions newestFew() {
        return new HeldVersions(
                versions.subList(Math.max(0, versions.size() - NEWEST), versions.size()), count);
    }

    /**
     * The versions for readers: as times if the store orders them by its clocks, and otherwise as
     * in the trace.
     */
    public String text(VersionNotation notation) {
        return notation.isTime()
                ? (count > versions.size() ? "… " : "")
                        + versions.stream()
                                .map(version -> notation.text(version, version))
                                .collect(Collectors.joining(", "))
                : text();
    }

    @Override
    public void describe(Description to) {
        if (count > versions.size()) {
            to.word("…");
        }
        versions.forEach(to::value);
    }
}
