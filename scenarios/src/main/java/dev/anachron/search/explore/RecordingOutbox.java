package dev.anachron.search.explore;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Timer;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects what a handler asks for in one step of the state search: messages, timers, saves and
 * facts.
 */
final class RecordingOutbox implements Outbox {
    /** A message with its receiver. */
    record Sent(NodeId to, Message message) {}

    final List<Sent> sent = new ArrayList<>();
    final List<Durable> saved = new ArrayList<>();
    final List<Fact> facts = new ArrayList<>();
    /** The timers that are set, including those from before. */
    final List<Timer> timers;

    RecordingOutbox(List<Timer> timers) {
        this.timers = new ArrayList<>(timers);
    }

    @Override
    public void send(NodeId to, Message message) {
        sent.add(new Sent(to, message));
    }

    /** The delay does not matter, since a timer may fire at any time. */
    @Override
    public void setTimer(Timer timer, long delayNanos) {
        if (!timers.contains(timer)) {
            timers.add(timer);
        }
    }

    @Override
    public void cancelTimer(Timer timer) {
        timers.remove(timer);
    }

    @Override
    public void save(Durable durable) {
        saved.add(durable);
    }

    @Override
    public void note(Fact fact) {
        facts.add(fact);
    }
}
