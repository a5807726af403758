package dev.anachron.adapter.jgroupsraft;

import dev.anachron.adapter.jgroupsraft.Commands.Entry;
import dev.anachron.base.Description;
import dev.anachron.host.FieldText;
import dev.anachron.spi.Message;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jgroups.protocols.raft.RaftHeader;

/**
 * Delivers messages between two processes once and in order, as {@code NAKACK2} and
 * {@code UNICAST3} of JGroups do.
 */
final class Connection {
    private static final FieldText HEADERS = FieldText.PLAIN.without("prot_id");

    private final Member self;
    private final Member peer;
    private final Consumer<Packet> network;
    private final NavigableMap<Long, Body> unacknowledged = new TreeMap<>();
    private final NavigableMap<Long, Body> outOfOrder = new TreeMap<>();
    private long lastSent;
    private long resendUpTo;
    private long delivered;

    /**
     * A message of the library; {@code protocol} is the id of the JGroups protocol that it is for.
     */
    record Body(short protocol, RaftHeader header, List<Entry> entries) {}

    /** The sender will not repeat the packets before {@code oldest}. */
    record Packet(Member from, Member to, long number, long oldest, Body body) implements Message {
        @Override
        public String type() {
            return body.header().getClass().getSimpleName();
        }

        @Override
        public void describe(Description text) {
            text.word(HEADERS.of(body.header()).replaceFirst("\\{(.*)}", " $1"));
            body.entries().forEach(entry -> text.put("term", entry.term()).value(entry.command()));
            text.put("packet", number)
                    .put("oldest", oldest)
                    .value(from)
                    .word("to")
                    .value(to);
        }
    }

    Connection(Member self, Member peer, Consumer<Packet> network) {
        this.self = self;
        this.peer = peer;
        this.network = network;
    }

    void send(Body body) {
        unacknowledged.put(++lastSent, body);
        transmit(lastSent, body);
    }

    private void transmit(long number, Body body) {
        network.accept(new Packet(self, peer, number, unacknowledged.firstKey(), body));
    }

    /** Repeats the packets that were already missing in the previous acknowledgement. */
    void acknowledge(long upTo) {
        unacknowledged.headMap(upTo, true).clear();
        unacknowledged.headMap(resendUpTo, true).forEach(this::transmit);
        resendUpTo = lastSent;
    }

    void receive(Packet packet, Consumer<Body> library) {
        delivered = Math.max(delivered, packet.oldest() - 1);
        outOfOrder.put(packet.number(), packet.body());
        while (outOfOrder.containsKey(delivered + 1)) {
            library.accept(outOfOrder.get(++delivered));
        }
        outOfOrder.headMap(delivered, true).clear();
    }

    long delivered() {
        return delivered;
    }

    /** Drops all pending packets, after the peer has left the view. */
    void clear() {
        unacknowledged.clear();
        outOfOrder.clear();
    }
}
