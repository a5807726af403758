package dev.anachron.engine.process;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The handlers whose effects are applied together: usually one. With group commit, a handler that
 * saves opens the group to all inputs that wait when it ends. No effect leaves before the flush,
 * since any later handler may have seen unsaved state.
 */
final class CommitGroup {
    final List<Effects> handlers = new ArrayList<>();
    private boolean open;

    /** The number of waiting inputs that may still join. */
    private int freePlaces;

    /** A message among the effects of a handler. */
    private record Slot(Effects handler, int index) {}

    void add(Effects effects, boolean sharesFlush) {
        handlers.add(effects);
        open = sharesFlush;
    }

    boolean isOpen() {
        return open;
    }

    boolean hasJustOpened() {
        return open && handlers.size() == 1;
    }

    /**
     * Keeps the effects of the latest handler until the flush. A timer that it has reset must not
     * fire meanwhile.
     */
    void hold(Timers timers, int waiting) {
        if (hasJustOpened()) {
            freePlaces = waiting;
        }
        Effects latest = handlers.getLast();
        for (int i = 0; i < latest.timerCount; i++) {
            timers.cancel(latest.timers[i]);
        }
    }

    /** Returns whether one more input may join. */
    boolean admit() {
        return freePlaces-- > 0;
    }

    void close() {
        open = false;
    }

    void clear() {
        handlers.clear();
        open = false;
    }

    /**
     * Replaces successive messages to one receiver by a single one, as far as the node can combine
     * them.
     */
    void combineMessages(Node node) {
        if (handlers.size() == 1) {
            return;
        }
        Map<NodeId, Slot> latest = new LinkedHashMap<>();
        for (Effects handler : handlers) {
            Message[] messages = handler.messages;
            for (int i = 0; i < handler.messageCount; i++) {
                if (Effects.REMOVED.equals(messages[i])) {
                    continue;
                }
                Slot before = latest.put(handler.receivers[i], new Slot(handler, i));
                Message both = before == null
                        ? null
                        : node.combine(before.handler.messages[before.index], messages[i]);
                if (before != null && both != null) {
                    before.handler.messages[before.index] = Effects.REMOVED;
                    messages[i] = both;
                }
            }
        }
    }
}
