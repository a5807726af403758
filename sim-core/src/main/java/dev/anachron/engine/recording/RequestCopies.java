package dev.anachron.engine.recording;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Tracks the requests that the network has duplicated. A client that is refused cannot know of a
 * copy, which may take effect later. So its operation has failed only when all copies were refused
 * or lost.
 */
public final class RequestCopies {

    private record Attempt(NodeId client, long serial, long number) {}

    /**
     * By attempt, how many copies are neither refused nor lost. Only the latest operation of each
     * client is kept.
     */
    private final Map<Attempt, Integer> liveCopies = new LinkedHashMap<>();

    /**
     * By client, the serial number of the request copied last, so that old attempts are purged only
     * once per request.
     */
    private final Map<NodeId, Long> serials = new LinkedHashMap<>();

    public void duplicated(Request request) {
        Long latest = serials.put(request.client(), request.serial());
        if (latest == null || latest != request.serial()) {
            liveCopies
                    .keySet()
                    .removeIf(old -> old.client().equals(request.client())
                            && old.serial() < request.serial());
        }
        liveCopies.merge(
                new Attempt(request.client(), request.serial(), request.attempt()),
                2,
                (before, two) -> before + 1);
    }

    public void sent(NodeId receiver, Message message) {
        if (!liveCopies.isEmpty()
                && message instanceof Response response
                && !(response instanceof Response.Done)) {
            close(new Attempt(receiver, response.serial(), response.attempt()));
        }
    }

    void lost(Message message) {
        if (!liveCopies.isEmpty() && message instanceof Request request) {
            close(new Attempt(request.client(), request.serial(), request.attempt()));
        }
    }

    private void close(Attempt attempt) {
        liveCopies.computeIfPresent(attempt, (same, count) -> count == 1 ? null : count - 1);
    }

    boolean isOpen(NodeId client, long serial) {
        return liveCopies.keySet().stream()
                .anyMatch(attempt -> attempt.client().equals(client) && attempt.serial() == serial);
    }
}
