package dev.anachron.fault.partition;

import dev.anachron.fault.Fault;
import dev.anachron.fault.World;
import dev.anachron.spi.FailureMode;
import dev.anachron.trace.FaultType;

import java.util.Arrays;
import java.util.List;

/** A partition of all nodes with a named shape. */
public record Shaped(String shape) implements Fault {
    /** The names of the shapes. */
    public static final List<String> SHAPES =
            Arrays.stream(Shape.values()).map(Shape::word).toList();

    /** The least number of nodes that this shape of partition needs. */
    public static int nodesAtLeast(String shape) {
        return of(shape).nodesAtLeast();
    }

    private static Shape of(String word) {
        return Arrays.stream(Shape.values())
                .filter(shape -> shape.word().equals(word))
                .findFirst()
                .orElseThrow();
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
        String parts = shape.text();
        String what = "partition " + parts;
        Cut rule = new Cut(shape.cut(), what);
        world.install(rule);
        return new Strike(what, world.nodes(), () -> world.remove(rule))
                .told("The network split: " + parts + ".", "The split ended: " + parts + ".");
    }
}
