package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;

import java.util.List;

/**
 * The newest version of an object at one node.
 *
 * @param version {@link Version#NONE} if the node has none
 * @param current whether the version includes the change that a story follows, or overwrote it
 */
public record HeldVersion(NodeId node, Version version, Value value, boolean current) {

    /** The nodes that hold these versions, in order of name. */
    public static List<NodeId> nodes(List<HeldVersion> all) {
        return all.stream().map(HeldVersion::node).sorted().toList();
    }

    /** The nodes that are up to date. */
    public static List<NodeId> currentNodes(List<HeldVersion> all) {
        return nodes(all.stream().filter(HeldVersion::current).toList());
    }
}
