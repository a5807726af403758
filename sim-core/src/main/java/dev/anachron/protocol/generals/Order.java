package dev.anachron.protocol.generals;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.OralMessage;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;

import java.util.List;

/**
 * An order, and the generals that passed it on.
 *
 * @param instance the order's number among the commander's orders
 * @param path the commander first, its sender last; each says that the one before told him the plan
 */
record Order(long instance, List<NodeId> path, Plan plan) implements Message, OralMessage {
    Order {
        path = List.copyOf(path);
    }

    @Override
    public void describe(Description to) {
        to.word("Order").value(instance).value(plan).word("from").value(NodeId.list(path));
    }

    @Override
    public void label(Description to) {
        Request request = plan.request();
        to.word("Order").value(request == null ? plan : request.command());
    }
}
