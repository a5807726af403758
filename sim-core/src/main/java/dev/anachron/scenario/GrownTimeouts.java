package dev.anachron.scenario;

import dev.anachron.base.NodeId;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Names the default timeouts of a set-up that have grown with its distances. A rerun without one of
 * the {@link LastingDelays} has other distances, and must fit these timeouts again.
 *
 * @param settings the names of the cluster's settings
 * @param versions the names of the settings of each version
 * @param clients the clients, each with its group or else its own name
 */
public record GrownTimeouts(
        List<String> settings,
        SortedMap<String, List<String>> versions,
        SortedMap<NodeId, String> clients) {
    public static final GrownTimeouts NONE =
            new GrownTimeouts(List.of(), new TreeMap<>(), new TreeMap<>());

    public GrownTimeouts {
        settings = List.copyOf(settings);
        versions = Collections.unmodifiableSortedMap(new TreeMap<>(versions));
        clients = Collections.unmodifiableSortedMap(new TreeMap<>(clients));
    }

    /** The names of the settings that have grown in this version. */
    public List<String> inVersion(String name) {
        return versions.getOrDefault(name, List.of());
    }
}
