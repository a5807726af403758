package dev.anachron.fault.partition;

import dev.anachron.fault.Fault;
import dev.anachron.fault.World;
import dev.anachron.spi.Spelling;
import dev.anachron.trace.FaultType;

import java.util.List;

/** A partition of all nodes with a named shape. */
public record Shaped(String shape) implements Fault {
    /** The names of the shapes. */
    public static final List<String> SHAPES = Spelling.all(Shape.values());

    /** The least number of nodes that this shape of partition needs. */
    public static int nodesAtLeast(String shape) {
        return named(shape).nodesAtLeast();
    }

    private static Shape named(String word) {
        return Spelling.constant(Shape.class, word);
    }

    @Override
    public FaultType type() {
        return FaultType.PARTITION;
    }

    @Override
    public boolean splits() {
        return named(shape) != Shape.MAJORITIES_RING;
    }

    @Override
    public Strike inject(World world) {
        Shape.Parts parts = named(shape).parts(world.nodes(), world.random());
        return Cut.narratedAsGroups(
                Cut.inject(world, parts.cut(), parts.text(), world.nodes()), parts.label());
    }
}
