package dev.anachron.engine.faults;

import dev.anachron.base.NodeId;
import dev.anachron.fault.Fault;
import dev.anachron.fault.Fault.Strike;
import dev.anachron.fault.World;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.NodeException;

import java.util.List;

/**
 * The crash of a node by its own exception. Its description is in the hash, so it has nothing that
 * depends on the JDK.
 */
record UncaughtException(NodeException exception) implements Fault {

    @Override
    public FaultType type() {
        return FaultType.EXCEPTION;
    }

    @Override
    public Strike inject(World world) {
        NodeId node = exception.node();
        world.crash(node);
        return new Strike("exception in " + node, List.of(node), () -> {})
                .withSentences(exception.sentence(), "");
    }
}
