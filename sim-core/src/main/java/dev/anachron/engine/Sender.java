package dev.anachron.engine;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Betrayal;
import dev.anachron.spi.Message;

import java.util.ArrayList;
import java.util.List;

/**
 * Sends the messages of a process, unchanged or as changed by Byzantine faults, one fault after the
 * other.
 */
final class Sender {
    private record Traitor(int by, Betrayal betrayal) {}

    private final MessageDispatcher post;
    private final FaultCounters charges;
    private final List<Traitor> traitors = new ArrayList<>();

    Sender(MessageDispatcher post, FaultCounters charges) {
        this.charges = charges;
        this.post = post;
    }

    void betray(int by, Betrayal betrayal) {
        traitors.add(new Traitor(by, betrayal));
    }

    void betrayNoMore(int by) {
        traitors.removeIf(traitor -> traitor.by() == by);
    }

    void send(NodeId to, Message message) {
        if (traitors.isEmpty()) {
            post.send(to, message, 0);
        } else {
            say(0, to, message, 0);
        }
    }

    private void say(int place, NodeId to, Message message, long laterNanos) {
        if (place == traitors.size()) {
            post.send(to, message, laterNanos);
            return;
        }
        Traitor traitor = traitors.get(place);
        traitor.betrayal().sends(to, message, new Betrayal.Voice() {
            @Override
            public void say(Message said, long moreNanos) {
                Sender.this.say(place + 1, to, said, SimTime.plus(laterNanos, moreNanos));
            }

            @Override
            public void count(String effect) {
                charges.count(traitor.by(), effect);
            }
        });
    }
}
