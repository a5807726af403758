package dev.anachron.explain.outage;

import dev.anachron.base.NodeId;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.builder.StoryBuilder;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the sides of a necessary partition from the messages that passed and those that did not. */
record PartitionSides(StoryBuilder story, Traffic traffic, NodeId client) {
    /** The client's side, or that of the waiting nodes if clients reach both; empty unless all running nodes can be placed. */
    Optional<OutageClaim.Sides> find(Set<NodeId> waiting) {
        List<NodeId> nodes = WaitStories.nodes(story.part);
        return around(client, party -> true)
                .filter(sides -> waiting.isEmpty() || !sides.far().containsAll(waiting))
                .or(() -> waiting.stream()
                        .findFirst()
                        .flatMap(node -> around(node, nodes::contains))
                        .filter(sides -> !sides.isMajority(sides.near())
                                && (sides.near().containsAll(waiting)
                                        || !sides.isMajority(sides.far()))));
    }

    private Optional<OutageClaim.Sides> around(NodeId party, Predicate<NodeId> counts) {
        Set<NodeId> near = traffic.connected(List.of(party), counts);
        List<List<NodeId>> cuts = traffic.messages.byLink().stream()
                .filter(some -> Obstacles.isCut(some) && traffic.messages.isNeeded(some))
                .map(some -> List.of(some.by().get(0), some.to().get(0)))
                .filter(ends ->
                        ends.stream().allMatch(counts) && ends.stream().anyMatch(near::contains))
                .toList();
        Set<NodeId> far = traffic.connected(
                cuts.stream()
                        .flatMap(List::stream)
                        .filter(end -> !near.contains(end))
                        .toList(),
                counts);
        List<NodeId> nodes = WaitStories.nodes(story.part);
        List<NodeId> running = nodes.stream().filter(this::runs).toList();
        return Optional.of(new OutageClaim.Sides(
                        traffic.time.fromNanos(),
                        traffic.time.toNanos(),
                        cuts.stream().anyMatch(ends -> ends.contains(client)) ? client : null,
                        running.stream().filter(near::contains).toList(),
                        running.stream().filter(far::contains).toList(),
                        far.stream().filter(one -> !nodes.contains(one)).toList(),
                        nodes.size()))
                .filter(sides -> cuts.stream().noneMatch(near::containsAll)
                        && !sides.near().isEmpty()
                        && !sides.far().isEmpty()
                        && sides.near().size() + sides.far().size() == running.size());
    }

    private boolean runs(NodeId node) {
        return story.timeline().stoppedNanos(node, traffic.time.fromNanos(), traffic.time.toNanos())
                < traffic.time.nanos();
    }
}
