package dev.anachron.spi;

import dev.anachron.base.NodeId;

import java.util.List;

/**
 * A cluster as a scenario describes it. A protocol reads it to say what it offers clients, and to
 * reject impossible settings.
 *
 * @param nodes every node, in the scenario's order
 * @param regions where they are
 * @param settings the protocol's settings, complete with defaults
 */
public record Deployment(List<NodeId> nodes, Regions regions, Settings settings) {}
