package dev.anachron.engine.recording;

import dev.anachron.base.NodeId;
import dev.anachron.history.Operation;
import dev.anachron.network.Hop;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Message;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.spi.Timer;
import dev.anachron.spi.internal.OperationStep;
import dev.anachron.trace.Allowances;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Measures each operation's <i>allowance</i>: the time that its answer needs without faults or
 * retries. It follows the hops (runs of handlers) from call to answer, and lets {@link AnswerPath}
 * add them up. Availability uses the result to tell a distant store from a slow one.
 */
public final class AllowanceMeter {
    private final int nodes;
    private final boolean transactions;
    private final AnswerPath path;

    /** The hop whose handler makes the present events. */
    private Hop current = new Hop(Hop.NO_OPERATION, 0);

    /** For each node, the latest message of another node. */
    private final @Nullable Hop[] lastHeard;

    /** The latest transaction of each connection. */
    private final Map<NodeId, Hop> calls = new LinkedHashMap<>();

    /**
     * For each operation, its call or its latest message that has arrived at a node; null once no
     * answer is awaited.
     */
    private @Nullable Hop[] latestArrival = new Hop[16];

    private long[] allowedNanos = new long[16];

    /** By the index of a connection, its latest operation that a retry has answered. */
    private final Map<Integer, Retried> overtaken = new LinkedHashMap<>();

    private record Retried(Operation operation, Response.Done answer) {}

    /** A run without clients needs no hops. */
    private final boolean enabled;

    AllowanceMeter(Setup setup) {
        Setup.Cluster cluster = setup.cluster();
        this.nodes = cluster.nodes().size();
        this.transactions = cluster.protocol().transactions(cluster.settings());
        this.enabled = !setup.clients().isEmpty() || setup.endsWithReads();
        this.path = new AnswerPath(nodes);
        this.lastHeard = new Hop[nodes];
    }

    public boolean isOn() {
        return enabled;
    }

    public Hop current() {
        return current;
    }

    void causedBy(Hop hop) {
        current = hop;
    }

    /** The handler of a message begins. */
    public void delivered(Hop hop, Message message) {
        current = hop;
        if (hop.to >= nodes) {
            if (!overtaken.isEmpty()) {
                answersLate(hop, message instanceof Routed routed ? routed.response() : message);
            }
            return;
        }
        if (hop.from < nodes && hop.from != hop.to) {
            lastHeard[hop.to] = hop;
            path.heard(hop);
        }
        if (transactions && message instanceof OperationStep step) {
            takesStep(step, hop);
        } else if (hop.operation != Hop.NO_OPERATION) {
            Hop earlier = latestArrival[hop.operation];
            if (earlier != null && hop.arrivesAfter(earlier)) {
                latestArrival[hop.operation] = hop;
            }
        }
    }

    /**
     * A retry may overtake an attempt that was going well. The operation is then allowed the time
     * of that attempt.
     */
    private void answersLate(Hop hop, Message message) {
        Retried retried = overtaken.get(hop.to);
        if (retried != null
                && message instanceof Response.Done done
                && done.serial() == retried.answer.serial()
                && done.attempt() < retried.answer.attempt()) {
            overtaken.remove(hop.to);
            allow(retried.operation, hop);
            latestArrival[retried.operation.id()] = null;
        }
    }

    /** The handler of a timer begins. */
    public void fired(Hop hop, Timer timer) {
        current = hop;
        if (hop.to >= nodes) {
            return;
        }
        Hop reply = lastHeard[hop.to];
        if (transactions && timer instanceof OperationStep step) {
            takesStep(step, hop);
        } else if (reply != null) {
            hop.follows(path.roundTrip(reply));
        }
    }

    /**
     * Adds up the path to a step of a transaction now, since each step has its own round trips and
     * may have waited for another batch.
     */
    private void takesStep(OperationStep step, Hop hop) {
        Hop call = calls.get(step.client());
        Hop earlier = call == null ? null : latestArrival[call.operation];
        if (call != null && earlier != null) {
            current = hop.since(
                    call,
                    earlier,
                    path.normalNanos(call.operation, call.handledNanos, hop, earlier));
            latestArrival[call.operation] = current;
        }
    }

    void invoked(int operation, NodeId client, long atNanos) {
        if (operation == allowedNanos.length) {
            allowedNanos = Arrays.copyOf(allowedNanos, 2 * operation);
            latestArrival = Arrays.copyOf(latestArrival, 2 * operation);
        }
        current = new Hop(operation, atNanos);
        latestArrival[operation] = current;
        if (transactions) {
            calls.put(client, current);
        }
    }

    void returned(Operation ended, Response.@Nullable Done answer) {
        if (answer != null) {
            allow(ended, current);
        }
        if (answer == null || answer.attempt() == 1) {
            latestArrival[ended.id()] = null;
            return;
        }
        Retried before = overtaken.put(current.to, new Retried(ended, answer));
        if (before != null) {
            latestArrival[before.operation.id()] = null;
        }
    }

    private void allow(Operation operation, Hop answer) {
        Hop latest = latestArrival[operation.id()];
        if (latest != null) {
            allowedNanos[operation.id()] = Math.max(
                    allowedNanos[operation.id()],
                    path.normalNanos(operation.id(), operation.invokedNanos(), answer, latest));
        }
    }

    /** An operation without an answer gets the largest allowance of its client. */
    Allowances of(List<Operation> operations) {
        long[] all = Arrays.copyOf(allowedNanos, operations.size());
        Map<NodeId, Long> largest = new LinkedHashMap<>();
        for (Operation operation : operations) {
            NodeId client = operation.client().owner();
            if (all[operation.id()] > largest.getOrDefault(client, 0L)) {
                largest.put(client, all[operation.id()]);
            }
        }
        for (Operation operation : operations) {
            if (!operation.ok()) {
                all[operation.id()] = largest.getOrDefault(operation.client().owner(), 0L);
            }
        }
        return new Allowances(all);
    }
}
