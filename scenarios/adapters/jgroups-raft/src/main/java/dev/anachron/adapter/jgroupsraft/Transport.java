package dev.anachron.adapter.jgroupsraft;

import dev.anachron.adapter.jgroupsraft.Commands.Entry;
import dev.anachron.adapter.jgroupsraft.Connection.Body;
import dev.anachron.adapter.jgroupsraft.Connection.Packet;
import dev.anachron.base.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.View;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.RaftHeader;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;

/**
 * Carries the library's messages over the simulated network, in place of the JGroups protocols
 * below {@code ELECTION}. Its heartbeats maintain the view (the list of members) and acknowledge
 * packets. Messages pass only between members of a view.
 */
final class Transport extends Protocol {
    private final Member self;
    private final List<NodeId> peers;
    private final Commands commands;
    private final Executor executor;
    private final BiConsumer<NodeId, Object> network;
    private final Group group;
    private final Map<Member, Connection> connections = new LinkedHashMap<>();

    private record Heartbeat(Member from, Group.View view, Map<Member, Long> delivered) {}

    Transport(
            Member self,
            List<NodeId> peers,
            Commands commands,
            Executor executor,
            BiConsumer<NodeId, Object> network) {
        this.self = self;
        this.peers = peers;
        this.commands = commands;
        this.executor = executor;
        this.network = network;
        this.group = new Group(self, this::install);
    }

    void nextRound() {
        Group.View before = group.view();
        group.nextRound();
        if (group.view().equals(before)) {
            sendHeartbeats();
        }
    }

    private void sendHeartbeats() {
        Map<Member, Long> delivered = new LinkedHashMap<>();
        for (Member member : group.view().members()) {
            delivered.put(member, connection(member).delivered());
        }
        peers.forEach(peer -> network.accept(peer, new Heartbeat(self, group.view(), delivered)));
    }

    private void install(Group.View view) {
        log.info("installing view %d: %s", view.id(), view.members());
        connections.forEach((peer, connection) -> {
            if (!view.members().contains(peer)) {
                connection.clear();
            }
        });
        sendHeartbeats();
        List<Address> members = List.copyOf(view.members());
        // GMS sends a view up, and RAFT is the last to get it.
        up_prot.up(new Event(Event.VIEW_CHANGE, View.create(members.get(0), view.id(), members)));
    }

    private Connection connection(Member peer) {
        return connections.computeIfAbsent(
                peer,
                key -> new Connection(self, peer, packet -> network.accept(peer.node(), packet)));
    }

    @Override
    public @Nullable Object down(Message message) {
        List<Entry> entries = message.getPayload() instanceof LogEntries some && some.size() > 0
                ? Stream.of(some.toArray()).map(commands::decode).toList()
                : List.of();
        message.getHeaders().forEach((protocol, header) -> {
            Body body = new Body(protocol, (RaftHeader) header, entries);
            for (Member member : group.view().members()) {
                if (message.dest() != null && !message.dest().equals(member)) {
                    continue;
                }
                if (!member.equals(self)) {
                    connection(member).send(body);
                } else if (!message.isFlagSet(Message.TransientFlag.DONT_LOOPBACK)) {
                    executor.execute(() -> deliver(self, body));
                }
            }
        });
        return null;
    }

    void receive(Object message) {
        if (message instanceof Heartbeat heartbeat) {
            group.hear(heartbeat.from(), heartbeat.view());
            Long delivered = heartbeat.delivered().get(self);
            if (delivered != null) {
                connection(heartbeat.from()).acknowledge(delivered);
            }
        } else if (message instanceof Packet packet
                && packet.to().equals(self)
                && group.view().members().contains(packet.from())) {
            connection(packet.from()).receive(packet, body -> deliver(packet.from(), body));
        }
    }

    private void deliver(Member from, Body body) {
        LogEntries entries = new LogEntries();
        body.entries().forEach(entry -> entries.add(commands.encode(entry)));
        try {
            up_prot.up(new ObjectMessage(self, entries)
                    .setSrc(from)
                    .putHeader(body.protocol(), body.header()));
        } catch (IllegalStateException e) {
            log.error("failed passing a message up: " + e); // JGroups logs it and continues
        }
    }
}
