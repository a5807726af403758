package dev.anachron.adapter.microraft;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;

import io.microraft.RaftEndpoint;

/**
 * A node's address. Its hash code is that of its name, so the library's hash maps have the same
 * order in every run.
 */
record Endpoint(String name) implements RaftEndpoint, Described {
    static Endpoint of(NodeId node) {
        return new Endpoint(node.name());
    }

    static NodeId node(RaftEndpoint endpoint) {
        return new NodeId((String) endpoint.getId());
    }

    @Override
    public Object getId() {
        return name;
    }

    @Override
    public void describe(Description to) {
        to.value(name);
    }
}
