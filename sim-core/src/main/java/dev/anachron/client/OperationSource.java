package dev.anachron.client;

import dev.anachron.base.Command;
import dev.anachron.base.LogRequest;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.client.ClientSettings.Pace;
import dev.anachron.client.ClientTimer.ScriptStep;
import dev.anachron.client.PendingOperation.Origin;
import dev.anachron.history.Outcome;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Response;
import dev.anachron.spi.Timer;
import dev.anachron.workload.Answer;
import dev.anachron.workload.ClientStep;
import dev.anachron.workload.Workload;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides which operation a {@link Client} invokes next, and when: from its workload, its script or
 * the final reads.
 */
final class OperationSource {
    /** Null for a client that only follows a script. */
    final @Nullable Workload workload;

    private final ClientSettings settings;
    private final ClientContext context;
    private final Client client;
    private final RandomStream workloadDraws;
    private final RandomStream paceDraws;

    /** The steps that became due while the client was busy. */
    private final Deque<ScriptStep> script = new ArrayDeque<>();

    private LockLease lockLease = LockLease.NONE;
    private boolean inFinalReads;

    /**
     * What the workload does when the timer {@code WorkDone} fires; null unless that timer is set.
     */
    private @Nullable LongFunction<ClientStep> afterWork;

    /** Null unless the client is open. */
    private transient @Nullable ConnectionPool pool;

    /**
     * Whether this is a further connection of an open client. It has no pace of its own: the pool
     * hands it each operation.
     */
    private transient boolean isFurtherConnection;

    OperationSource(
            ClientSettings settings,
            @Nullable Workload workload,
            ClientContext context,
            Client client) {
        this.settings = settings;
        this.workload = workload;
        this.context = context;
        this.client = client;
        this.workloadDraws = context.random().child("workload");
        this.paceDraws = context.random().child("pace");
    }

    void start(Outbox out) {
        if (!isFurtherConnection) {
            scheduleNext(out);
        }
    }

    void onTimer(Timer timer, Outbox out) {
        switch (timer) {
            case ClientTimer.NextOperation _ -> onNextOperation(out);
            case ClientTimer.Arrival arrival -> invokeForWorkload(arrival.command(), out);
            case ClientTimer.WorkDone _ -> onWorkDone(out);
            case ScriptStep step -> onScriptStep(step, out);
            case ClientTimer.FinalRead read -> {
                inFinalReads = true;
                onScriptStep(new ScriptStep(read.index(), read.command(), null, read.node()), out);
            }
            default -> {}
        }
    }

    void onFinished(
            PendingOperation ended, Outcome outcome, Response.@Nullable Done done, Outbox out) {
        if (inFinalReads
                && done != null
                && ended.request.command() instanceof LogRequest.Poll poll) {
            LogRequest.Poll rest = poll.after(done.value());
            if (!rest.equals(poll)) { // a poll may return only a part of a log
                script.addFirst(new ScriptStep(0, rest, null, ended.asked.latest()));
            }
        }
        takeStep(
                ended.origin == Origin.WORKLOAD ? stepAfter(ended, outcome, done) : ClientStep.REST,
                out);
    }

    private boolean isIdle() {
        return !client.hasPendingOperation() && afterWork == null;
    }

    private void onIdle(Outbox out) {
        ScriptStep due = script.poll();
        if (due != null) {
            invoke(due, out);
        } else if (isFurtherConnection) {
            Objects.requireNonNull(pool).release(settings.id());
        } else if (settings.pace() instanceof Pace.Think) {
            scheduleNext(out);
        }
    }

    // The workload

    private void scheduleNext(Outbox out) {
        long earlyNanos =
                Math.max(0, settings.active().fromNanos() - context.clock().nowNanos());
        if (settings.pace() instanceof Pace.Rate rate) {
            long gapNanos = paceDraws.wholeExponential(SimTime.SECOND / rate.perSecond());
            out.setTimer(
                    ClientTimer.NEXT_OPERATION, SimTime.plus(earlyNanos, Math.max(1, gapNanos)));
        } else if (settings.pace() instanceof Pace.Think think) {
            out.setTimer(ClientTimer.NEXT_OPERATION, SimTime.plus(earlyNanos, think.nanos()));
        }
    }

    private void onNextOperation(Outbox out) {
        if (workload != null
                && context.clock().nowNanos()
                        >= Math.min(workload.untilNanos(), settings.active().untilNanos())) {
            return;
        }
        boolean atRate = settings.pace() instanceof Pace.Rate;
        if (workload != null) {
            // Drawn even if the client is busy, so that the workload does not depend on the
            // answers.
            Command command = workload.next(workloadDraws);
            if (atRate && !settings.insistence().waits()) {
                client.giveUp(out);
            }
            boolean heldBack = atRate
                    && (isIdle() || pool != null)
                    && context.log().holdsBack(settings.id(), !isIdle());
            if (!heldBack && isIdle()) {
                invokeForWorkload(command, out);
            } else if (heldBack || (atRate && !sendsOverPool(command))) {
                workload.skipped(command);
                context.log().skipped(settings.id(), command);
            }
        }
        if (atRate) {
            scheduleNext(out);
        }
    }

    private void invokeForWorkload(Command command, Outbox out) {
        client.invoke(command, settings.levels().of(command), Origin.WORKLOAD, null, out);
    }

    /** A workload may react to an answer, for example with a write after it has got a lock. */
    private ClientStep stepAfter(
            PendingOperation ended, Outcome outcome, Response.@Nullable Done done) {
        Value value = done == null ? Value.NIL : done.value();
        long sentNanos = ended.attempts.sentNanos(done == null ? 1 : done.attempt());
        return Objects.requireNonNull(workload)
                .after(new Answer(ended.request.command(), outcome, value, sentNanos));
    }

    private void takeStep(ClientStep step, Outbox out) {
        switch (step) {
            case ClientStep.Ask ask -> invokeForWorkload(ask.command(), out);
            case ClientStep.Busy busy -> {
                afterWork = busy.then();
                out.setTimer(ClientTimer.WORK_DONE, busy.nanos());
            }
            case ClientStep.Rest _ -> onIdle(out);
            case null -> onIdle(out);
        }
    }

    private void onWorkDone(Outbox out) {
        LongFunction<ClientStep> next = afterWork;
        afterWork = null;
        if (next != null) {
            takeStep(next.apply(context.clock().nowNanos()), out);
        }
    }

    // The script and the final reads

    private void onScriptStep(ScriptStep step, Outbox out) {
        if (isIdle()) {
            invoke(step, out);
        } else {
            script.add(step);
        }
    }

    private void invoke(ScriptStep step, Outbox out) {
        Command command = lockLease.with(step.command(), context.clock().nowNanos());
        if (command == null) { // the step needs a lease that has expired
            onIdle(out);
            return;
        }
        ConsistencyLevel level = step.level();
        client.invoke(
                command,
                level != null ? level : settings.levels().of(command),
                step.asks() == null ? Origin.SCRIPT : Origin.PINNED_SCRIPT,
                step.asks(),
                out);
    }

    void holds(LockLease granted) {
        lockLease = granted;
    }

    // The connections of an open client

    void overflowsInto(ConnectionPool connections) {
        pool = connections;
    }

    void joinPoolOf(OperationSource first) {
        pool = Objects.requireNonNull(first.pool);
        isFurtherConnection = true;
    }

    private boolean sendsOverPool(Command command) {
        return pool != null && pool.send(command);
    }

    /** A process number that the history does not have yet. */
    int processAfter(int process) {
        return pool == null ? process + context.clients() : pool.nextProcess();
    }
}
