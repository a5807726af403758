package dev.anachron.real;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Service;
import dev.anachron.spi.Timer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The node that represents a real server in the run. It passes requests and answers on, and reports
 * the server's role.
 */
final class Gateway implements Node {
    private static final long POLL_NANOS = SimTime.millis(20);

    private final Consumer<Request> server;
    private final Supplier<Fact.Role> role;
    /** Whether the simulation elects its first leader, so that a fault can wait for that. */
    private final boolean elected;

    private Fact.@Nullable Role noted;

    /** The server's answer to a request. */
    record Answered(Request request, Response response) implements Message {
        @Override
        public void describe(Description to) {
            to.word("Answered").operation(request.client(), request.serial());
        }
    }

    private record Poll() implements Timer {
        @Override
        public void describe(Description to) {
            to.word("Poll");
        }

        @Override
        public boolean isTraced() {
            return false;
        }
    }

    /** Clients use gateways as they use the nodes of the simulated protocol. */
    record Factory(Protocol simulated, Function<NodeId, Gateway> gateways) implements Protocol {
        @Override
        public String name() {
            return simulated.name();
        }

        @Override
        public Service service(Deployment deployment) {
            return simulated.service(deployment);
        }

        @Override
        public Node create(NodeContext context) {
            return gateways.apply(context.self());
        }
    }

    Gateway(Consumer<Request> server, Supplier<Fact.Role> role, boolean elected) {
        this.elected = elected;
        this.server = server;
        this.role = role;
    }

    @Override
    public void start(Outbox out) {
        if (elected) {
            out.setTimer(new Poll(), 1);
        } else {
            onTimer(new Poll(), out);
        }
    }

    @Override
    public void onTimer(Timer timer, Outbox out) {
        Fact.Role current = role.get();
        if (!current.equals(noted)) {
            noted = current;
            out.note(current);
        }
        out.setTimer(timer, POLL_NANOS);
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        if (message instanceof Request request) {
            server.accept(request);
        } else if (message instanceof Answered answered) {
            out.reply(answered.request(), answered.response());
        }
    }

    @Override
    public NodeState state() {
        Fact.Role current = role.get();
        return new NodeState(
                current.role(),
                current.epoch(),
                current.leads(),
                List.of(),
                List.of(),
                current.kind());
    }
}
