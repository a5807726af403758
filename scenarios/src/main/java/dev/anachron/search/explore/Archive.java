package dev.anachron.search.explore;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.Timer;
import dev.anachron.trace.TraceEvent.Insight;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives each distinct message and list of facts one shared object with a number, for the state
 * search, and hashes the nodes' states.
 */
final class Archive {
    private final List<NodeId> parties;
    private final Contents contents = new Contents();
    private final Map<Long, Envelope> envelopes = new HashMap<>();
    private final Map<Long, Notes> notes = new HashMap<>();

    /** Begins with the nodes, followed by other parties that may send messages to them. */
    Archive(List<NodeId> parties) {
        this.parties = List.copyOf(parties);
    }

    NodeId sender(Envelope envelope) {
        return parties.get(envelope.from());
    }

    Envelope envelope(NodeId sender, NodeId receiver, Message message) {
        int from = parties.indexOf(sender);
        int to = parties.indexOf(receiver);
        long code = RandomStream.splitMix(contents.of(from, to, message));
        return envelopes.computeIfAbsent(
                code, _ -> new Envelope(envelopes.size(), code, from, to, message));
    }

    Notes notes(List<Insight> events) {
        return notes.computeIfAbsent(contents.of(events), _ -> new Notes(notes.size(), events));
    }

    long codeOf(Object thing) {
        return RandomStream.splitMix(contents.of(thing));
    }

    /** The hash of a party's state. The order in which its timers were set does not matter. */
    long codeOf(int party, Node node, List<Timer> timers, long disk) {
        long code = contents.of(party, node, disk);
        for (Timer timer : timers) {
            code += codeOf(timer);
        }
        return RandomStream.splitMix(code);
    }
}
