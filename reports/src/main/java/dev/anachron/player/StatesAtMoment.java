package dev.anachron.player;

import dev.anachron.base.NodeId;
import dev.anachron.engine.Run;
import dev.anachron.player.Film.Window;
import dev.anachron.player.NodeStates.Holding;
import dev.anachron.player.NodeStates.Log;
import dev.anachron.player.NodeStates.Steps;
import dev.anachron.report.messages.NodeStatus;
import dev.anachron.spi.NodeState.Meaning;
import dev.anachron.trace.States;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The states of all nodes at one moment, for still pictures. {@link #of} records the run once and
 * looks up each moment.
 *
 * @param atNanos the moment
 * @param fields the fields that each node reported, in the order of their first appearance
 * @param eras the epoch of each node that reports one, such as {@code term 3}
 * @param logs the log of each node, by position
 * @param marks for each node, the positions up to which its log was committed, applied, or replaced
 *     by a snapshot
 * @param objects for each object, the versions at each node; a node without versions is missing
 * @param hints for each object, the versions that each node keeps for others
 */
public record StatesAtMoment(
        long atNanos,
        Map<NodeId, Map<String, String>> fields,
        Map<NodeId, String> eras,
        SortedMap<NodeId, SortedMap<Long, Entry>> logs,
        Map<NodeId, Map<String, Long>> marks,
        SortedMap<String, SortedMap<NodeId, Held>> objects,
        SortedMap<String, SortedMap<NodeId, Held>> hints) {

    /** The entry at a position of a log. */
    public record Entry(long term, EntryLabel label) {}

    /** The versions of an object, and their values as a text; both empty for none. */
    public record Held(HeldVersions versions, String value) {}

    /**
     * The states at several moments, which must be in the order of time, from one pass over the
     * run.
     */
    public static List<StatesAtMoment> of(Run run, List<Long> moments) {
        List<NodeId> parties = new ArrayList<>();
        WordTable words = new WordTable();
        NodeStates interior = new NodeStateRecorder(node -> number(node, parties))
                .of(run, moments.stream().map(at -> new Window(at, at, 0, 0)).toList(), words);
        Album album = new Album(interior, parties, words, words.words());
        return moments.stream().map(album::at).toList();
    }

    private static int number(NodeId node, List<NodeId> parties) {
        if (!parties.contains(node)) {
            parties.add(node);
        }
        return parties.indexOf(node);
    }

    /** The field of a node with this name; empty for none. */
    public String field(NodeId node, String name) {
        return fields.getOrDefault(node, Map.of()).getOrDefault(name, "");
    }

    /** The role of a node, such as {@code leader}; {@code down} if its process does not run. */
    public String condition(NodeId node) {
        String process = field(node, StateRows.PROCESS);
        return switch (process.isEmpty() ? Change.RESUMED : Change.valueOf(process)) {
            case CRASHED -> NodeStatus.DOWN.words();
            case REFUSED -> "refuses to start";
            case PAUSED -> NodeStatus.PAUSED.words();
            case RESTARTED, RESUMED -> field(node, States.ROLE);
        };
    }

    public boolean leads(NodeId node) {
        return !field(node, States.LEADS).isEmpty();
    }

    /** The position up to which the node knows that its log is committed; 0 for none. */
    public long committed(NodeId node) {
        return marks.getOrDefault(node, Map.of()).getOrDefault(LogRows.COMMIT, 0L);
    }

    /** The position up to which a snapshot has replaced the node's log; 0 for none. */
    public long snapshot(NodeId node) {
        return marks.getOrDefault(node, Map.of()).getOrDefault(LogRows.SNAPSHOT, 0L);
    }

    /** All fields of a node except its role. */
    public Map<String, String> details(NodeId node) {
        Map<String, String> details = new LinkedHashMap<>(fields.getOrDefault(node, Map.of()));
        details.keySet()
                .removeAll(List.of(StateRows.PROCESS, States.ROLE, States.ROLE_KIND, States.LEADS));
        return details;
    }

    /** The data for all moments, recorded in one pass. */
    private record Album(
            NodeStates interior, List<NodeId> parties, WordTable sources, List<String> words) {
        StatesAtMoment at(long atNanos) {
            Map<NodeId, Map<String, String>> fields = new LinkedHashMap<>();
            Map<NodeId, String> eras = new LinkedHashMap<>();
            for (Steps steps : interior.states()) {
                long value = steps.value().get(atNanos, steps.at());
                if (value >= 0) {
                    fields.computeIfAbsent(party(steps.party()), _ -> new LinkedHashMap<>())
                            .put(steps.name(), word(value));
                    if (steps.meaning().kind() == Meaning.Kind.EPOCH) {
                        eras.putIfAbsent(
                                party(steps.party()), steps.meaning().label() + " " + word(value));
                    }
                }
            }
            Map<NodeId, Map<String, Long>> marks = new LinkedHashMap<>();
            for (Steps steps : interior.marks()) {
                marks.computeIfAbsent(party(steps.party()), _ -> new LinkedHashMap<>())
                        .put(steps.name(), Math.max(0, steps.value().get(atNanos, steps.at())));
            }
            SortedMap<NodeId, SortedMap<Long, Entry>> logs = new TreeMap<>();
            interior.logs().forEach(log -> logs.put(party(log.party()), log(log, atNanos)));
            SortedMap<String, SortedMap<NodeId, Held>> objects = new TreeMap<>();
            SortedMap<String, SortedMap<NodeId, Held>> hints = new TreeMap<>();
            interior.holdings().stream()
                    .filter(Holding::hasVersions)
                    .forEach(holding -> (holding.hint() ? hints : objects)
                            .computeIfAbsent(holding.object(), _ -> new TreeMap<>())
                            .put(party(holding.party()), held(holding, atNanos)));
            return new StatesAtMoment(atNanos, fields, eras, logs, marks, objects, hints);
        }

        private NodeId party(int number) {
            return parties.get(number);
        }

        private SortedMap<Long, Entry> log(Log log, long atNanos) {
            SortedMap<Long, Entry> entries = new TreeMap<>();
            long at = 0;
            for (int row = 0; row < log.at().size(); row++) {
                at += log.at().get(row);
                if (at > atNanos) {
                    break;
                }
                long slot = log.slot().get(row);
                long term = log.term().get(row);
                if (term < 0) {
                    entries.remove(slot);
                } else {
                    entries.put(
                            slot,
                            new Entry(
                                    term, sources.source(log.entry().get(row), EntryLabel.class)));
                }
            }
            return entries;
        }

        private Held held(Holding holding, long atNanos) {
            long versions = holding.version().get(atNanos, holding.at());
            return new Held(
                    versions < 0 ? HeldVersions.NONE : sources.source(versions, HeldVersions.class),
                    word(holding.value().get(atNanos, holding.at())));
        }

        private String word(long number) {
            return number < 0 ? "" : words.get((int) number);
        }
    }
}
