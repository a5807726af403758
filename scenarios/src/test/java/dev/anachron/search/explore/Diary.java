package dev.anachron.search.explore;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Timer;

import java.util.List;

/** A node that writes down what it does not remember, and reads it when it starts again. */
final class Diary implements Protocol {
    private record Note() implements Durable, Timer {
        @Override
        public void describe(Description to) {
            to.word("Note");
        }
    }

    @Override
    public String name() {
        return "diary";
    }

    @Override
    public String summary() {
        return "Writes a diary.";
    }

    @Override
    public List<Setting> settings() {
        return List.of();
    }

    @Override
    public Node create(NodeContext context) {
        int pages = context.saved().size();
        return new Node() {
            @Override
            public void start(Outbox out) {
                out.setTimer(new Note(), 1);
            }

            @Override
            public void onMessage(NodeId from, Message message, Outbox out) {}

            @Override
            public void onTimer(Timer timer, Outbox out) {
                out.save(new Note());
                out.setTimer(new Note(), 1);
            }

            @Override
            public NodeState state() {
                return new NodeState("has read " + pages, 0, false, List.of());
            }
        };
    }
}
