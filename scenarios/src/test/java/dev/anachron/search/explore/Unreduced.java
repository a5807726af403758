package dev.anachron.search.explore;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Timer;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The same exploration as its definition says: every sequence of events is gone through by itself,
 * none is left out, and nothing is remembered. Messages are lost, nodes are down for a while.
 */
final class Unreduced {
    private final Setup.Cluster cluster;
    private final Bounds bounds;
    /** What the nodes were like together, in all moments in which all were up. */
    final SortedSet<String> met = new TreeSet<>();

    long sequences;

    Unreduced(Setup.Cluster cluster, Bounds bounds) {
        this.cluster = cluster;
        this.bounds = bounds;
    }

    private record Flying(NodeId from, int to, Message message) {}

    record Told(int node, Object what) {}

    /** Everything from the start of the run to some moment; nodes are made again from it. */
    private final class World {
        final List<Node> nodes = new ArrayList<>();
        final List<List<Durable>> disks = new ArrayList<>();
        final List<List<Timer>> timers = new ArrayList<>();
        final List<Flying> flying = new ArrayList<>();
        int timeouts;
        int crashes;

        World(List<Told> story) {
            for (int i = 0; i < cluster.nodes().size(); i++) {
                disks.add(new ArrayList<>());
                timers.add(new ArrayList<>());
                nodes.add(null);
                start(i);
            }
            story.forEach(this::happen);
        }

        private void start(int index) {
            NodeId id = cluster.nodes().get(index);
            Node node = cluster.protocol()
                    .create(new NodeContext(
                            id,
                            cluster.nodes(),
                            cluster.regions(),
                            RandomStream.root(9).child(id.name()),
                            Party.STILL,
                            cluster.settings(),
                            List.copyOf(disks.get(index))));
            nodes.set(index, node);
            RecordingOutbox outbox = new RecordingOutbox(List.of());
            node.start(outbox);
            apply(index, outbox);
        }

        private void happen(Told told) {
            int index = told.node();
            Node node = nodes.get(index);
            RecordingOutbox outbox = new RecordingOutbox(timers.get(index));
            if (told.what() instanceof Flying message) {
                flying.remove(message);
                if (node != null) {
                    node.onMessage(message.from(), message.message(), outbox);
                    apply(index, outbox);
                }
            } else if (told.what() instanceof Timer timer) {
                timeouts++;
                outbox.cancelTimer(timer);
                node.onTimer(timer, outbox);
                apply(index, outbox);
            } else if (node != null) {
                crashes++;
                nodes.set(index, null);
                timers.set(index, new ArrayList<>());
            } else {
                start(index);
            }
        }

        private void apply(int index, RecordingOutbox outbox) {
            disks.get(index).addAll(outbox.saved);
            timers.set(index, outbox.timers);
            for (RecordingOutbox.Sent sent : outbox.sent) {
                flying.add(new Flying(
                        cluster.nodes().get(index),
                        cluster.nodes().indexOf(sent.to()),
                        sent.message()));
            }
        }
    }

    void go(List<Told> story) {
        World world = new World(story);
        sequences++;
        if (!world.nodes.contains(null)) {
            met.add(world.nodes.stream()
                    .map(node -> node.state().toString())
                    .collect(Collectors.joining("\n")));
        }
        for (Flying message : world.flying) {
            and(story, message.to(), message);
        }
        for (int i = 0; i < world.nodes.size(); i++) {
            if (world.timeouts < bounds.timeouts()) {
                for (Timer timer : world.timers.get(i)) {
                    and(story, i, timer);
                }
            }
            if (world.nodes.get(i) == null || world.crashes < bounds.crashes()) {
                and(story, i, "goes down or comes up");
            }
        }
    }

    private void and(List<Told> story, int node, Object what) {
        List<Told> longer = new ArrayList<>(story);
        longer.add(new Told(node, what));
        go(longer);
    }
}
