package dev.anachron.fault.partition;

import dev.anachron.fault.Fault;
import dev.anachron.fault.World;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.Spelling;
import dev.anachron.trace.FaultType;

import java.util.List;

/** A partition of all nodes with a named shape. */
public record Shaped(String shape) implements Fault {
    /** The names of the shapes. */
    public static final List<String> SHAPES = Spelling.all(Shape.values());

    /** The least number of nodes that this shape of partition needs. */
    public static int nodesAtLeast(String shape) {
        return of(shape).nodesAtLeast();
    }

    private static Shape of(String word) {
        return Spelling.constant(Shape.class, word);
    }

    @Override
    public FaultType type() {
        return FaultType.PARTITION;
    }

    @Override
    public boolean splits() {
        return of(shape) != Shape.MAJORITIES_RING;
    }

    @Override
    public List<FailureMode> failureModes() {
        return List.of(FailureMode.LOSS);
    }

    @Override
    public Strike inject(World world) {
        Shape.Parts shape = of(this.shape).parts(world.nodes(), world.random());
        return Cut.ofGroups(
                Cut.inject(world, shape.cut(), shape.text(), world.nodes()), shape.label());
    }
}
