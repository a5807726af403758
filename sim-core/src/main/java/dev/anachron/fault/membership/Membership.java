package dev.anachron.fault.membership;

import dev.anachron.base.NodeId;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultWords;
import dev.anachron.fault.Targets;
import dev.anachron.fault.World;
import dev.anachron.spi.Administer;
import dev.anachron.trace.FaultType;

import java.util.List;
import java.util.stream.Stream;

/** An operator tells the leader to add servers to the cluster, or to remove some, as one change. */
public record Membership(List<String> add, List<String> remove) implements Fault {
    public static final FaultKind KIND = new FaultKind(
            "membership",
            "Tells the leader of the moment to add servers to the cluster or to remove some. With `joint`, a list is one change.",
            FaultKind.Shape.ADD_OR_REMOVE,
            List.of(),
            FaultKind.Timing.INSTANT,
            arguments ->
                    new Membership(arguments.groups().get(0), arguments.groups().get(1)));

    @Override
    public FaultType type() {
        return add.isEmpty() ? FaultType.REMOVAL : FaultType.MEMBERSHIP;
    }

    @Override
    public Strike inject(World world) {
        List<NodeId> added = Targets.resolve(world, add);
        List<NodeId> removed = Targets.resolve(world, remove);
        added.forEach(node ->
                world.administer(new Administer.AddServer(node, world.ofSameShard(node, added))));
        removed.forEach(node -> world.administer(
                new Administer.RemoveServer(node, world.ofSameShard(node, removed))));
        List<NodeId> concerned = Stream.concat(added.stream(), removed.stream()).toList();
        String verb = added.isEmpty() ? "remove " : "add ";
        return Strike.instant(verb + Targets.text(added.isEmpty() ? removed : added), concerned)
                .labelled("request to " + verb + FaultWords.parties(concerned))
                .withSentences("The leader was told to " + verb + NodeId.list(concerned) + ".", "");
    }
}
