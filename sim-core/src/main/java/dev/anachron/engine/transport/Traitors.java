package dev.anachron.engine.transport;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.process.SimProcess;
import dev.anachron.engine.recording.FaultCounters;
import dev.anachron.fault.Betrayal;
import dev.anachron.spi.Message;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Lets Byzantine faults change the messages of nodes, one fault after the other. */
public final class Traitors {
    private record Traitor(NodeId node, int fault, Betrayal betrayal) {}

    /** The nodes that were traitors at some time. */
    public final SortedSet<NodeId> ever = new TreeSet<>();

    private final Transport transport;
    private final FaultCounters faults;
    private final List<Traitor> traitors = new ArrayList<>();

    Traitors(Transport transport, FaultCounters faults) {
        this.transport = transport;
        this.faults = faults;
    }

    public void add(NodeId node, int fault, Betrayal betrayal) {
        ever.add(node);
        traitors.add(new Traitor(node, fault, betrayal));
    }

    public void remove(NodeId node, int fault) {
        traitors.removeIf(one -> one.fault == fault && one.node.equals(node));
    }

    /** Passes a message through the faults from this place in the list on. */
    void send(int place, SimProcess from, NodeId to, Message message, long laterNanos) {
        for (int i = place; i < traitors.size(); i++) {
            if (traitors.get(i).node.equals(from.id)) {
                traitors.get(i).betrayal.sends(to, message, voice(i, from, to, laterNanos));
                return;
            }
        }
        transport.transmit(from, to, message, laterNanos);
    }

    private Betrayal.Voice voice(int place, SimProcess from, NodeId to, long laterNanos) {
        return new Betrayal.Voice() {
            @Override
            public void say(Message said, long moreNanos) {
                send(place + 1, from, to, said, SimTime.plus(laterNanos, moreNanos));
            }

            @Override
            public void count(String effect) {
                faults.count(traitors.get(place).fault, effect);
            }
        };
    }
}
