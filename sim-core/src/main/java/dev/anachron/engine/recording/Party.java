package dev.anachron.engine.recording;

import dev.anachron.base.NodeId;
import dev.anachron.step.NodeSteps;

import org.jspecify.annotations.Nullable;

/**
 * A node or client, as the records know it.
 *
 * @param index its place: nodes first, then clients, then further connections of clients
 * @param steps null unless its steps are checked
 */
public record Party(
        NodeId id, int index, boolean isNode, @Nullable NodeSteps steps) {}
