package dev.anachron.audit;

import dev.anachron.base.Command;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Request;
import dev.anachron.spi.Service;

/**
 * A user's protocol that notes nothing. Each node counts ids by itself, a write throws, and a
 * deletion starts a storm.
 */
final class Careless implements Protocol {
    private record Ping() implements Message {
        @Override
        public void describe(Description to) {
            to.word("Ping");
        }
    }

    @Override
    public String name() {
        return "careless";
    }

    @Override
    public Service service(Deployment deployment) {
        return Service.BY_ANY_NODE;
    }

    @Override
    public boolean serves(Class<? extends Command> kind) {
        return true;
    }

    @Override
    public long stormLimit() {
        return 5_000;
    }

    @Override
    public Node create(NodeContext context) {
        return new Node() {
            private long ids;

            @Override
            public void onMessage(NodeId from, Message message, Outbox out) {
                if (!(message instanceof Request request)
                        || request.command() instanceof Command.Delete) {
                    out.send(context.peers().get(0), new Ping());
                } else if (request.command() instanceof Command.Generate) {
                    out.reply(request, request.done(Value.of(++ids), Version.NONE, Version.NONE));
                } else {
                    throw new IllegalStateException("no store");
                }
            }
        };
    }
}
