package dev.anachron.spi;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The logs that a scenario gives to its nodes. They are on the disks before the run begins.
 *
 * @param terms for each node that has a log, the term of each entry
 */
public record InitialLogs(SortedMap<NodeId, List<Long>> terms) {
    public static final InitialLogs NONE = new InitialLogs(new TreeMap<>());

    private static final String SETTING = "logs";

    public InitialLogs {
        terms = Collections.unmodifiableSortedMap(new TreeMap<>(terms));
    }

    /** A record that the node did not write itself. */
    public sealed interface Given extends Durable {}

    /** The term in which all nodes begin. */
    public record Term(long term) implements Given {
        @Override
        public void describe(Description to) {
            to.put("term", term);
        }
    }

    public record Entry(Version version) implements Given {
        @Override
        public void describe(Description to) {
            to.value(version);
        }
    }

    public static InitialLogs of(Settings settings) {
        return settings.has(SETTING) ? settings.get(SETTING, InitialLogs.class) : NONE;
    }

    /** Adds the logs to the settings, so that every copy of a cluster has them. */
    public Settings addedTo(Settings settings) {
        return isEmpty() ? settings : settings.with(SETTING, this);
    }

    public boolean isEmpty() {
        return terms.isEmpty();
    }

    /** The highest given term, and then the node's entries. */
    public List<Durable> disk(NodeId node) {
        List<Durable> records = new ArrayList<>();
        terms.values().stream()
                .flatMap(List::stream)
                .max(Long::compare)
                .ifPresent(term -> records.add(new Term(term)));
        List<Long> nodeTerms = terms.getOrDefault(node, List.of());
        for (int i = 0; i < nodeTerms.size(); i++) {
            records.add(new Entry(new Version(nodeTerms.get(i), i + 1L)));
        }
        return records;
    }
}
