package dev.anachron.compat;

import dev.anachron.base.Command;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Store;
import dev.anachron.spi.Timer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A whole protocol outside of the program: a primary with one backup, which takes over when it
 * hears nothing for 300 ms. That is its mistake, since perhaps only the link is down.
 */
public final class Pair implements Protocol {
    record Copy(long epoch, long position, Command command) implements Message {
        @Override
        public void describe(Description to) {
            to.word("Copy").put("entry", new Version(epoch, position)).value(command);
        }
    }

    record Got(long epoch, long position) implements Message {
        @Override
        public void describe(Description to) {
            to.word("Got").put("entry", new Version(epoch, position));
        }
    }

    record Alive(long epoch) implements Message {
        @Override
        public void describe(Description to) {
            to.word("Alive").put("epoch", epoch);
        }
    }

    enum Alarm implements Timer {
        BEAT,
        SILENCE;

        @Override
        public void describe(Description to) {
            to.word(name());
        }
    }

    @Override
    public String name() {
        return "pair";
    }

    @Override
    public String summary() {
        return "A primary with one backup.";
    }

    @Override
    public List<Setting> settings() {
        return List.of(Setting.flag("early-ack", "false", "Answer before the backup has it."));
    }

    @Override
    public Node create(NodeContext context) {
        return new PairNode(context);
    }

    private static final class PairNode implements Node {
        private final NodeId other;
        private final boolean earlyAck;
        private final Store store = new Store();
        private final Map<Long, Request> waiting = new HashMap<>();
        private boolean primary;
        private long epoch = 1;
        private long position;

        PairNode(NodeContext context) {
            this.other = context.peers().get(0);
            this.earlyAck = context.settings().flag("early-ack");
            this.primary = context.self().equals(context.nodes().get(0));
        }

        @Override
        public void start(Outbox out) {
            out.note(new Fact.Role(primary ? "primary" : "backup", "epoch", epoch));
            out.setTimer(primary ? Alarm.BEAT : Alarm.SILENCE, SimTime.millis(primary ? 50 : 300));
        }

        @Override
        public void onMessage(NodeId from, Message message, Outbox out) {
            if (message instanceof Request request) {
                onRequest(request, out);
            } else if (message instanceof Copy copy && copy.epoch() >= epoch) {
                position = copy.position();
                apply(copy.command(), new Version(copy.epoch(), position), out);
                out.send(from, new Got(copy.epoch(), copy.position()));
                out.setTimer(Alarm.SILENCE, SimTime.millis(300));
            } else if (message instanceof Got got && got.epoch() == epoch) {
                answer(waiting.remove(got.position()), got.position(), out);
            } else if (message instanceof Alive alive && alive.epoch() >= epoch && !primary) {
                out.setTimer(Alarm.SILENCE, SimTime.millis(300));
            }
        }

        private void onRequest(Request request, Outbox out) {
            if (!primary) {
                out.reply(
                        request, new Response.Redirect(request.serial(), request.attempt(), other));
            } else if (request.command().readsOnly()) {
                Store.Cell cell = store.read(request.command().key());
                out.reply(
                        request,
                        request.done(cell.value(), cell.version(), new Version(epoch, position)));
            } else {
                position++;
                apply(request.command(), new Version(epoch, position), out);
                out.send(other, new Copy(epoch, position, request.command()));
                waiting.put(position, request);
                if (earlyAck) {
                    answer(waiting.remove(position), position, out);
                }
            }
        }

        private void apply(Command command, Version entry, Outbox out) {
            store.apply(command, entry);
            out.note(new Fact.Append(entry, command));
            out.note(new Fact.Apply(entry, command, command, true));
        }

        private void answer(@Nullable Request request, long at, Outbox out) {
            if (request != null) {
                out.note(new Fact.Commit(at));
                Store.Cell cell = store.read(request.command().key());
                out.reply(
                        request,
                        request.done(cell.value(), new Version(epoch, at), new Version(epoch, at)));
            }
        }

        @Override
        public void onTimer(Timer timer, Outbox out) {
            if (timer == Alarm.SILENCE && !primary) {
                primary = true;
                epoch++;
                out.note(new Fact.Role("primary", "epoch", epoch));
            }
            if (primary) {
                out.send(other, new Alive(epoch));
                out.setTimer(Alarm.BEAT, SimTime.millis(50));
            }
        }

        @Override
        public NodeState state() {
            return new NodeState(primary ? "primary" : "backup", epoch, primary, List.of());
        }
    }
}
