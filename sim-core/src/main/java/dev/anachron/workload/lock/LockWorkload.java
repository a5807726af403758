package dev.anachron.workload.lock;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.workload.Answer;
import dev.anachron.workload.ClientStep;
import dev.anachron.workload.Workload;
import dev.anachron.workload.WorkloadKind;

import java.util.List;

/**
 * Reads, changes and writes an object under a lock, like the clients in "How to do distributed
 * locking" (Kleppmann, 2016): acquire the lock, read x, work, write x + 1 with the lock's token,
 * release the lock. Each turn adds one to x, so x shows the number of turns that had an effect.
 *
 * <p>A careful client checks its clock before it writes, and does not write after the end of its
 * lease. This is check-then-act: its own last steps and the network are between the check and the
 * storage.
 */
public final class LockWorkload implements Workload {
    public static final WorkloadKind KIND = new WorkloadKind(
            "lock",
            "Acquires a lock, reads x, works, writes x + 1 with the lock's token, releases the lock.",
            List.of(
                    Setting.duration(
                            "work", "20ms", "How long it works between the read and the write."),
                    Setting.flag(
                            "check",
                            "true",
                            "Whether it looks at its clock after the work and does not write when its"
                                    + " lease is over."),
                    Setting.duration(
                            "send",
                            "1ms",
                            "How long it takes from that look until the write is on its way: encoding,"
                                    + " system calls, scheduling.")),
            true,
            (settings, client) -> new LockWorkload(settings));

    /** The lock's name. */
    public static final String LOCK = "lock";
    /** The object that the lock protects. */
    public static final String KEY = "x";

    private final long workNanos;
    private final long sendNanos;
    private final boolean checks;
    private long token;
    /** The end of the lease, by the client's own clock. */
    private long leaseEndsNanos;

    private boolean holds;

    private LockWorkload(Settings settings) {
        this.workNanos = settings.duration("work");
        this.sendNanos = settings.duration("send");
        this.checks = settings.flag("check");
    }

    @Override
    public Command next(RandomStream random) {
        return new Command.Acquire(LOCK);
    }

    @Override
    public ClientStep after(Answer answer) {
        if (answer.value() instanceof Value.Grant grant) {
            token = grant.token();
            // Counted from the request, which was sent before the lease began, and never from the
            // answer.
            leaseEndsNanos = SimTime.plus(answer.askedNanos(), grant.leaseNanos());
            holds = true;
            return new ClientStep.Ask(new Command.Read(KEY));
        }
        if (answer.command() instanceof Command.Read && answer.ok()) {
            long next = number(answer.value()) + 1;
            return new ClientStep.Busy(workNanos, nowNanos -> check(nowNanos, next));
        }
        holds = false;
        // After a failure under the lock there is no retry, but the lock is released.
        return answer.command().locks()
                ? ClientStep.REST
                : new ClientStep.Ask(new Command.Release(LOCK, token));
    }

    @Override
    public List<NodeState.Lease> leases() {
        return holds
                ? List.of(new NodeState.Lease(
                        "believes to have " + LOCK, leaseEndsNanos, false, false))
                : List.of();
    }

    private ClientStep check(long nowNanos, long next) {
        if (checks && nowNanos >= leaseEndsNanos) {
            return ClientStep.REST;
        }
        return new ClientStep.Busy(
                sendNanos, _ -> new ClientStep.Ask(new Command.Write(KEY, next, token)));
    }

    private static long number(Value value) {
        return value instanceof Value.Int number ? number.number() : 0;
    }

    @Override
    public boolean isSequential() {
        return true;
    }
}
