package dev.anachron.load.section;

import dev.anachron.base.NodeId;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.protocol.raft.RaftProtocol;
import dev.anachron.spi.InitialLogs;
import dev.anachron.spi.Protocol;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads {@code cluster.logs}, the terms of the entries with which each Raft node starts, and
 * refuses logs that Raft cannot have.
 */
final class LogsReader {
    static final String KEY = "logs";

    private static final int ENTRIES_AT_MOST = 1000;
    private static final long TERM_AT_MOST = 1_000_000;

    private final Problems problems;
    private final SortedMap<NodeId, List<Long>> logs = new TreeMap<>();

    private LogsReader(Problems problems) {
        this.problems = problems;
    }

    static InitialLogs read(Fields cluster, Protocol protocol, Parties parties) {
        Tree tree = cluster.find(KEY);
        if (tree == null) {
            return InitialLogs.NONE;
        } else if (!(protocol instanceof RaftProtocol) || parties.shards().divided()) {
            cluster.refuse(
                    KEY,
                    "only a single group of Raft nodes starts from given logs; expected 'protocol: raft' without 'shards'");
            return InitialLogs.NONE;
        }
        LogsReader reader = new LogsReader(cluster.problems());
        cluster.section(KEY, parties.certain() ? parties.nodes() : Tree.keysOf(tree))
                .mapping()
                .entries()
                .forEach(reader::add);
        return new InitialLogs(reader.logs);
    }

    private void add(Tree.Entry log) {
        int before = problems.count();
        List<Tree> items = Fields.itemsOnly(log.value(), "the log of " + log.key(), problems);
        if (items.size() > ENTRIES_AT_MOST) {
            problems.add(
                    log.place(),
                    "the log of " + log.key() + " has " + items.size()
                            + " entries; expected at most " + ENTRIES_AT_MOST);
            return;
        }
        List<Long> terms =
                Fields.readEach(items, item -> Fields.scalar(item, LogsReader::term, problems));
        for (int i = 1; i < terms.size() && problems.count() == before; i++) {
            if (terms.get(i) < terms.get(i - 1)) {
                problems.add(
                        items.get(i).place(),
                        "the log of " + log.key() + " falls from term " + terms.get(i - 1)
                                + " to term " + terms.get(i) + " at index " + (i + 1)
                                + "; expected terms that never fall");
            }
        }
        for (Map.Entry<NodeId, List<Long>> other : logs.entrySet()) {
            if (problems.count() == before) {
                checkMatching(log.key(), items, terms, other.getKey(), other.getValue());
            }
        }
        if (problems.count() == before) {
            logs.put(new NodeId(log.key()), terms);
        }
    }

    /**
     * Figure 3 of the Raft paper: logs with the same term at an index are identical up to that
     * index.
     */
    private void checkMatching(
            String node,
            List<Tree> items,
            List<Long> nodeTerms,
            NodeId other,
            List<Long> otherTerms) {
        int differs = -1;
        for (int i = 0; i < Math.min(nodeTerms.size(), otherTerms.size()); i++) {
            if (!nodeTerms.get(i).equals(otherTerms.get(i))) {
                differs = i;
            } else if (differs >= 0) {
                problems.add(
                        items.get(i).place(),
                        "the logs of " + other + " and " + node
                                + " violate Log Matching: both have term " + nodeTerms.get(i)
                                + " at index "
                                + (i + 1) + ", but they differ at index " + (differs + 1)
                                + "; expected the same entries before it");
                return;
            }
        }
    }

    private static long term(String text) throws Malformed {
        if (!text.matches("\\d+")) {
            throw new Malformed(
                    text,
                    "is not a term; expected whole numbers between commas, for example [1, 1, 4]");
        }
        return Quantities.whole(
                text,
                1,
                TERM_AT_MOST,
                () -> "the term " + text + "; expected 1 to " + TERM_AT_MOST);
    }
}
