package dev.anachron.trace;

import dev.anachron.base.Command;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.Visibility.Trial;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long the messages of some clients' writes and reads take, and computes from that the
 * {@link Visibility} of writes. A trial is one write and the read after it. The times are the four
 * parts of WARS (Bailis and others, "Probabilistically bounded staleness for practical partial
 * quorums", 2012, section 4.1), for every replica: a write's way there (W) and back (A), and a
 * read's way there (R) and back (S). It works with any protocol: a message that a node sends while
 * it handles another one counts as caused by it.
 */
public final class WarsLatencies implements TraceSink {
    /**
     * The number of reads with which each write is combined. Writes and reads are independent, so
     * more combinations use the measured times of rare slow messages better.
     */
    private static final int READS_FOR_A_WRITE = 5;

    /** How many inputs are remembered. No node delays the effects of more handlers than this. */
    private static final int RECENT_INPUTS = 10_000;

    private final Set<NodeId> clients;
    private final int trials;
    /** The current operation of each client, which has at most one. */
    private final Map<NodeId, Call> openCalls = new LinkedHashMap<>();

    private final Map<NodeId, Call> lastWrites = new LinkedHashMap<>();
    /** The messages of these operations that nodes handled recently, by the number of the input. */
    private final Map<Integer, Leg> legsByInput = new LinkedHashMap<>();

    private final Map<Long, Leg> underWay = new LinkedHashMap<>();
    private final List<Pair> pairs = new ArrayList<>();
    private long requests;

    /** The trials whose last answer may have reached its client. */
    private int answered;

    /** A request with its times. Only the times are kept for all trials. */
    private record Call(Request request, Asked times) {
        boolean isWriteOf(String key, Value value) {
            return request.command() instanceof Command.Write write
                    && write.key().equals(key)
                    && write.value().equals(value);
        }
    }

    /** The times of one request: at its coordinator, and at each replica. */
    private static final class Asked {
        final NodeId coordinator;
        final long startNanos;
        long doneNanos = SimTime.NEVER;
        Arrival[] arrivals = {};

        /** The number of answers that its coordinator waited for. */
        int quorum;

        Asked(NodeId coordinator, long startNanos) {
            this.coordinator = coordinator;
            this.startNanos = startNanos;
        }

        @Nullable
        Arrival at(NodeId replica) {
            for (Arrival arrival : arrivals) {
                if (arrival.replica.equals(replica)) {
                    return arrival;
                }
            }
            return null;
        }

        long nanos() {
            return doneNanos - startNanos;
        }

        void add(Arrival arrival) {
            arrivals = Arrays.copyOf(arrivals, arrivals.length + 1);
            arrivals[arrivals.length - 1] = arrival;
        }
    }

    /** The visit of a message at a replica. */
    private static final class Arrival {
        final NodeId replica;
        final long arrivedNanos;

        /**
         * When the replica took it up, when it answered, and when the answer reached the
         * coordinator.
         */
        final long atNanos;

        long answeredNanos = SimTime.NEVER;
        long backNanos = SimTime.NEVER;

        /**
         * How long a read waited here for the write of its own trial, which it would not do for
         * another write.
         */
        long waitedNanos;

        /** The place of its answer among the inputs of the run. */
        int order;

        Arrival(Delivered delivered) {
            this.replica = delivered.to();
            this.arrivedNanos = delivered.arrivedNanos();
            this.atNanos = delivered.atNanos();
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
        this.clients = new LinkedHashSet<>(clients);
        this.trials = trials;
    }

    /** Whether this meter has measured enough pairs, or most requests gave none. */
    public boolean enough() {
        return answered >= trials || requests >= 4L * trials;
    }

    @Override
    public boolean wantsCauses() {
        return false;
    }

    @Override
    public void take(TraceEvent event) {
        switch (event) {
            case Delivered delivered -> delivered(delivered);
            case Sent sent -> sent(sent);
            case Dropped dropped -> underWay.remove(dropped.id());
            default -> {}
        }
    }

    private void delivered(Delivered delivered) {
        NodeId node = delivered.to();
        if (clients.contains(node)) {
            answered = pairs.size();
        }
        if (legsByInput.size() > RECENT_INPUTS) {
            legsByInput.remove(legsByInput.keySet().iterator().next());
        }
        if (delivered.message() instanceof Request request && clients.contains(request.client())) {
            requests++;
            Asked newTimes = new Asked(node, delivered.atNanos());
            openCalls.put(request.client(), new Call(request, newTimes));
            legsByInput.put(delivered.number(), new Leg(newTimes, null));
            return;
        }
        Leg leg = underWay.remove(delivered.id());
        if (leg != null && leg.arrival() != null) {
            leg.of().quorum += leg.of().doneNanos == SimTime.NEVER ? 1 : 0;
            leg.arrival().backNanos = delivered.arrivedNanos();
            leg.arrival().order = delivered.number();
        } else if (leg != null) {
            Arrival arrival = new Arrival(delivered);
            leg.of().add(arrival);
            legsByInput.put(delivered.number(), new Leg(leg.of(), arrival));
        }
    }

    private void sent(Sent sent) {
        Leg cause = legsByInput.get(sent.cause());
        if (clients.contains(sent.to())) {
            if (sent.message() instanceof Response.Done done) {
                done(sent.to(), done, sent.atNanos());
            }
        } else if (cause != null
                && (cause.arrival() == null || sent.to().equals(cause.of().coordinator))) {
            underWay.put(sent.id(), cause);
            if (cause.arrival() != null) {
                cause.arrival().answeredNanos = sent.atNanos();
            }
        }
    }

    private void done(NodeId client, Response.Done done, long atNanos) {
        Call ended = openCalls.get(client);
        if (ended == null || ended.request.serial() != done.serial()) {
            return;
        }
        openCalls.remove(client);
        ended.times.doneNanos = atNanos;
        if (!ended.request.command().readsOnly()) {
            lastWrites.put(client, ended);
            return;
        }
        Call write = lastWrites.remove(client);
        if (write != null) {
            String key = ended.request.command().key();
            pairs.add(new Pair(write.times, ended.times, write.isWriteOf(key, done.value())));
        }
    }

    /**
     * The result. It is valid only if no coordinator is also a replica, since a node sends no
     * messages to itself.
     *
     * @param stepNanos the step of {@link Visibility#sweptNanos}
     */
    public Visibility visibility(long stepNanos, long endNanos) {
        pairs.forEach(WarsLatencies::findWaits);
        List<Trial> measured = pairs.stream()
                .map(pair -> new Trial(
                        pair.read().startNanos - pair.write().doneNanos,
                        freshFrom(pair.write(), pair.read()),
                        pair.fresh()))
                .toList();
        int readsPerWrite = Math.min(READS_FOR_A_WRITE, pairs.size());
        long[] freshFrom = new long[pairs.size() * readsPerWrite];
        for (int i = 0; i < freshFrom.length; i++) {
            Asked write = pairs.get(i / readsPerWrite).write();
            freshFrom[i] = freshFrom(
                    write,
                    pairs.get((i / readsPerWrite + i % readsPerWrite) % pairs.size())
                            .read());
        }
        return new Visibility(
                freshFrom,
                pairs.stream().mapToLong(pair -> pair.write().nanos()).toArray(),
                pairs.stream().mapToLong(pair -> pair.read().nanos()).toArray(),
                measured,
                stepNanos,
                endNanos);
    }

    /**
     * The earliest time after the acknowledgement of the write at which a read returns it, if its
     * messages take as long as those of the given read.
     */
    private static long freshFrom(Asked write, Asked read) {
        long[] hasWriteFrom = new long[read.arrivals.length];
        long[] savingNanos = new long[read.arrivals.length];
        for (int i = 0; i < hasWriteFrom.length; i++) {
            Arrival get = read.arrivals[i];
            Arrival put = write.at(get.replica);
            if (put == null || put.answeredNanos == SimTime.NEVER) {
                hasWriteFrom[i] = SimTime.NEVER;
            } else {
                hasWriteFrom[i] = put.atNanos
                        - write.doneNanos
                        - (get.atNanos - get.waitedNanos - read.startNanos);
                savingNanos[i] = put.answeredNanos - put.atNanos;
            }
        }
        long earliest = SimTime.NEVER;
        for (int i = 0; i < hasWriteFrom.length; i++) {
            Arrival get = read.arrivals[i];
            if (hasWriteFrom[i] < earliest && get.backNanos != SimTime.NEVER) {
                long savedNanos = SimTime.plus(hasWriteFrom[i], savingNanos[i]);
                long outvoted = outvotedUntil(read, get, savedNanos, hasWriteFrom);
                earliest = Math.min(earliest, Math.max(hasWriteFrom[i], outvoted));
            }
        }
        return earliest;
    }

    /**
     * The delay up to which a quorum without the write answers before this replica, which must
     * first finish saving it.
     *
     * @param hasWriteFrom for each arrival of the read, the delay from which on it comes after the
     *     write
     */
    private static long outvotedUntil(
            Asked read, Arrival get, long savedNanos, long[] hasWriteFrom) {
        long[] outvotingDelays = new long[hasWriteFrom.length];
        int count = 0;
        for (int i = 0; i < hasWriteFrom.length; i++) {
            Arrival other = read.arrivals[i];
            if (other != get && other.backNanos != SimTime.NEVER) {
                long slowerNanos =
                        other.backNanos - other.waitedNanos - (get.backNanos - get.waitedNanos);
                boolean faster = slowerNanos < 0 || (slowerNanos == 0 && other.order < get.order);
                outvotingDelays[count++] = Math.min(
                        hasWriteFrom[i], faster ? SimTime.NEVER : savedNanos - slowerNanos);
            }
        }
        Arrays.sort(outvotingDelays, 0, count);
        return count < read.quorum
                ? Long.MIN_VALUE
                : read.quorum == 0 ? SimTime.NEVER : outvotingDelays[count - read.quorum];
    }

    private static void findWaits(Pair pair) {
        for (Arrival get : pair.read().arrivals) {
            Arrival put = pair.write().at(get.replica);
            get.waitedNanos = put == null
                    ? 0
                    : new Interval(get.arrivedNanos, get.atNanos)
                            .overlapNanos(put.atNanos, put.answeredNanos);
        }
    }
}
