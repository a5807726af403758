package dev.anachron.trace;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Request;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts for each node the requests of clients that it has not handled yet, and finds the longest
 * such queue. Requests on their way count, too: the trace does not say when a message arrives that
 * is never handled.
 */
public final class WaitingRequests {
    private final Reader reader;
    private final Map<NodeId, Queue> queues = new LinkedHashMap<>();
    /**
     * The message ids of requests, ascending, and at the same index each one's queue; null once the
     * request has left it.
     */
    private long[] ids = new long[16];

    private @Nullable Queue[] waitsIn = new Queue[16];
    private int size;
    private int longest;

    private static final class Queue {
        final NodeId node;
        int length;

        Queue(NodeId node) {
            this.node = node;
        }
    }

    /** Is told every change. */
    @FunctionalInterface
    public interface Reader {
        void changed(NodeId node, long atNanos, int length);
    }

    private WaitingRequests(Reader reader) {
        this.reader = reader;
    }

    /** No requests yet. */
    public WaitingRequests() {
        this((node, atNanos, length) -> {});
    }

    public static void follow(Events events, Reader reader) {
        events.forEach(new WaitingRequests(reader)::see);
    }

    /** The longest queue of any node. */
    static int longest(Events events) {
        WaitingRequests requests = new WaitingRequests();
        events.forEach(requests::see);
        return requests.longest;
    }

    /** The longest queue of any node until now. */
    public int longest() {
        return longest;
    }

    private void see(TraceEvent event) {
        long atNanos = event.atNanos();
        switch (event) {
            case Sent sent
            when sent.message() instanceof Request -> sent(atNanos, sent.id(), sent.to());
            case Delivered delivered
            when delivered.message() instanceof Request -> left(atNanos, delivered.id());
            case Dropped dropped
            when dropped.message() instanceof Request -> left(atNanos, dropped.id());
            case ProcessChanged process
            when process.change() == Change.CRASHED -> crashed(atNanos, process.node());
            default -> {}
        }
    }

    /** A client sent a request, whose number is greater than those of all earlier ones. */
    public void sent(long atNanos, long id, NodeId to) {
        if (size == ids.length) {
            makeRoom();
        }
        Queue queue = queues.computeIfAbsent(to, Queue::new);
        ids[size] = id;
        waitsIn[size++] = queue;
        change(atNanos, queue, 1);
    }

    /** Forgets the requests that have left, and leaves at least half of the places free. */
    private void makeRoom() {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (waitsIn[i] != null) {
                ids[kept] = ids[i];
                waitsIn[kept++] = waitsIn[i];
            }
        }
        size = kept;
        if (2 * size > ids.length) {
            ids = Arrays.copyOf(ids, 2 * ids.length);
            waitsIn = Arrays.copyOf(waitsIn, ids.length);
        }
    }

    /** A request was taken up, or got lost. It may arrive twice. */
    public void left(long atNanos, long id) {
        int place = Arrays.binarySearch(ids, 0, size, id);
        Queue queue = place < 0 ? null : waitsIn[place];
        if (queue != null) {
            waitsIn[place] = null;
            change(atNanos, queue, -1);
        }
    }

    /** A node crashed, and what waited for it is gone. */
    public void crashed(long atNanos, NodeId node) {
        Queue queue = queues.get(node);
        if (queue == null || queue.length == 0) {
            return;
        }
        for (int i = 0; i < size; i++) {
            if (waitsIn[i] == queue) {
                waitsIn[i] = null;
            }
        }
        change(atNanos, queue, -queue.length);
    }

    private void change(long atNanos, Queue queue, int by) {
        queue.length += by;
        longest = Math.max(longest, queue.length);
        reader.changed(queue.node, atNanos, queue.length);
    }
}
