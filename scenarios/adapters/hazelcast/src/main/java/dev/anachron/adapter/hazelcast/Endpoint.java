package dev.anachron.adapter.hazelcast;

import com.hazelcast.cp.internal.raft.impl.RaftEndpoint;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** A member's identity, which traces and log lines show as the name of its node. */
record Endpoint(String name) implements RaftEndpoint, Described {
    static Endpoint of(NodeId node) {
        return new Endpoint(node.name());
    }

    static NodeId node(RaftEndpoint endpoint) {
        return new NodeId(((Endpoint) endpoint).name());
    }

    @Override
    public UUID getUuid() {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void describe(Description to) {
        to.value(name);
    }

    @Override
    public String toString() {
        return name;
    }
}
