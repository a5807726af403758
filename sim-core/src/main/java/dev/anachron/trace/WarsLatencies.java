package dev.anachron.trace;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;
import dev.anachron.trace.Visibility.Trial;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long the messages of some clients' writes and reads take. These are the four parts
 * of WARS (Bailis and others, "Probabilistically bounded staleness for practical partial quorums",
 * 2012, section 4.1), for every replica: W and A of a write, R and S of a read. It works with any
 * protocol: a message that a node sends while it handles another one counts as caused by it.
 */
public final class WarsLatencies implements TraceSink {
    /**
     * The number of reads with which each write is combined. Writes and reads are independent, so
     * more combinations use the measured times of rare slow messages better.
     */
    private static final int READS_FOR_A_WRITE = 5;

    private final SortedSet<NodeId> clients;
    private final int trials;
    /** The current operation of each client, which has at most one. */
    private final Map<NodeId, Asked> asked = new LinkedHashMap<>();

    private final Map<NodeId, Asked> written = new LinkedHashMap<>();
    /** The message that each node handles now, if it belongs to one of these operations. */
    private final Map<NodeId, Leg> work = new LinkedHashMap<>();

    private final Map<Long, Leg> underWay = new LinkedHashMap<>();
    private final List<Pair> pairs = new ArrayList<>();
    private long requests;

    private static final class Asked {
        final Request request;
        final NodeId coordinator;
        final long startNanos;
        long doneNanos = SimTime.NEVER;
        final List<Arrival> arrivals = new ArrayList<>(3);

        Asked(Request request, NodeId coordinator, long startNanos) {
            this.request = request;
            this.coordinator = coordinator;
            this.startNanos = startNanos;
        }

        long nanos() {
            return doneNanos - startNanos;
        }

        boolean isWriteOf(String key, Value value) {
            return request.command() instanceof Command.Write write
                    && write.key().equals(key)
                    && write.value().equals(value);
        }
    }

    /** The arrival of a message at a replica, whose answer may count. */
    private static final class Arrival {
        final NodeId replica;
        final long atNanos;
        boolean counts;

        Arrival(NodeId replica, long atNanos) {
            this.replica = replica;
            this.atNanos = atNanos;
        }
    }

    /**
     * A message that belongs to an operation.
     *
     * @param arrival null until a replica has received it
     */
    private record Leg(Asked of, @Nullable Arrival arrival) {}

    private record Pair(Asked write, Asked read, boolean fresh) {}

    /**
     * Measures the operations of some clients.
     *
     * @param clients the clients
     * @param trials the number of pairs of a write and a read to measure
     */
    public WarsLatencies(SortedSet<NodeId> clients, int trials) {
        this.clients = clients;
        this.trials = trials;
    }

    /** Whether it has measured enough pairs, or most requests gave none. */
    public boolean enough() {
        return pairs.size() >= trials || requests >= 4L * trials;
    }

    @Override
    public void take(TraceEvent event) {
        if (event instanceof Delivered delivered) {
            delivered(delivered);
        } else if (event instanceof Sent sent) {
            sent(sent);
        } else if (event instanceof TimerFired fired) {
            work.remove(fired.node());
        } else if (event instanceof Dropped dropped) {
            underWay.remove(dropped.id());
        }
    }

    private void delivered(Delivered delivered) {
        NodeId node = delivered.to();
        work.remove(node);
        if (delivered.message() instanceof Request request && clients.contains(request.client())) {
            requests++;
            Asked fresh = new Asked(request, node, delivered.atNanos());
            asked.put(request.client(), fresh);
            work.put(node, new Leg(fresh, null));
            return;
        }
        Leg leg = underWay.remove(delivered.id());
        if (leg != null && leg.arrival() != null) {
            leg.arrival().counts = leg.of().doneNanos == SimTime.NEVER;
        } else if (leg != null) {
            Arrival arrival = new Arrival(node, delivered.atNanos());
            leg.of().arrivals.add(arrival);
            work.put(node, new Leg(leg.of(), arrival));
        }
    }

    private void sent(Sent sent) {
        Leg cause = work.get(sent.from());
        if (clients.contains(sent.to())) {
            if (sent.message() instanceof Response.Done done) {
                done(sent.to(), done, sent.atNanos());
            }
        } else if (cause != null
                && (cause.arrival() == null || sent.to().equals(cause.of().coordinator))) {
            underWay.put(sent.id(), cause);
        }
    }

    private void done(NodeId client, Response.Done done, long atNanos) {
        Asked ended = asked.get(client);
        if (ended == null || ended.request.serial() != done.serial()) {
            return;
        }
        asked.remove(client);
        ended.doneNanos = atNanos;
        if (!ended.request.command().readsOnly()) {
            written.put(client, ended);
            return;
        }
        Asked write = written.remove(client);
        if (write != null) {
            String key = ended.request.command().key();
            pairs.add(new Pair(write, ended, write.isWriteOf(key, done.value())));
        }
    }

    /**
     * The result. It is valid only if no coordinator is also a replica, since a node sends no
     * messages to itself.
     *
     * @param stepNanos the step of {@link Visibility#sweptNanos}
     */
    public Visibility visibility(long stepNanos) {
        List<Trial> seen = pairs.stream()
                .map(pair -> new Trial(
                        pair.read().startNanos - pair.write().doneNanos,
                        freshFrom(pair.write(), pair.read()),
                        pair.fresh()))
                .toList();
        int each = Math.min(READS_FOR_A_WRITE, pairs.size());
        long[] freshFrom = new long[pairs.size() * each];
        for (int i = 0; i < freshFrom.length; i++) {
            Asked write = pairs.get(i / each).write();
            freshFrom[i] = freshFrom(
                    write, pairs.get((i / each + i % each) % pairs.size()).read());
        }
        return new Visibility(
                freshFrom,
                pairs.stream().mapToLong(pair -> pair.write().nanos()).toArray(),
                pairs.stream().mapToLong(pair -> pair.read().nanos()).toArray(),
                seen,
                stepNanos);
    }

    /**
     * The earliest time after the acknowledgement of the write at which a read returns it, if its
     * messages take as long as those of the given read.
     */
    private static long freshFrom(Asked write, Asked read) {
        long earliest = SimTime.NEVER;
        for (Arrival get : read.arrivals) {
            for (Arrival put : write.arrivals) {
                if (get.counts && put.replica.equals(get.replica)) {
                    long from = put.atNanos - write.doneNanos - (get.atNanos - read.startNanos);
                    earliest = Math.min(earliest, from);
                }
            }
        }
        return earliest;
    }
}
