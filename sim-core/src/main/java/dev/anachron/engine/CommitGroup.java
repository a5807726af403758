package dev.anachron.engine;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The handlers that share one flush. A group begins with a handler that saves, and takes in all work that waits when that
 * handler ends. No effect leaves the node before the flush, since any later handler may have seen unsaved state.
 */
final class CommitGroup {
    /** The effects of its handlers, in order. */
    final List<Effects> handlers = new ArrayList<>();

    /** The number of waiting inputs that may still join. */
    int room;

    boolean flushing;

    /** A message among the effects of a handler. */
    private record Slot(Effects handler, int index) {
        Message message() {
            return handler.lists.messages[index];
        }
    }

    /** Replaces successive messages to one receiver by a single one, as far as the node can combine them. */
    void combineMessages(Node node) {

        Map<NodeId, Slot> latest = new LinkedHashMap<>();
        for (Effects handler : handlers) {
            for (int i = 0; i < handler.messageCount; i++) {
                Slot slot = new Slot(handler, i);
                Slot before = latest.put(handler.lists.receivers[i], slot);
                Message both =
                        before == null ? null : node.combine(before.message(), slot.message());
                if (before != null && both != null) {
                    before.handler.lists.messages[before.index] = Effects.COMBINED;
                    handler.lists.messages[i] = both;
                }
            }
        }
    }
}
