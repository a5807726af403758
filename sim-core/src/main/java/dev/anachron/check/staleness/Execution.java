package dev.anachron.check.staleness;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Operations;
import dev.anachron.history.Operation;

import org.jspecify.annotations.Nullable;

/**
 * A change that the store has executed. A read may show it from its call on, and must show it after
 * its commit.
 *
 * @param commit at {@link SimTime#NEVER} if no read must show it
 * @param call null if the history has no such request
 * @param executedNanos when a node first executed it
 * @param rank its place among the changes of its object
 */
record Execution(Commit commit, @Nullable Operation call, long executedNanos, int rank) {
    long beganNanos() {
        return call == null ? executedNanos : call.invokedNanos();
    }

    /**
     * Whether the read can show this change. One called in the instant of the read's answer counts
     * only if its way took no time.
     */
    boolean mayBeShownBy(Operation read) {
        if (call == null || beganNanos() != read.returnedNanos()) {
            return beganNanos() <= read.returnedNanos();
        }
        return call.id() < read.id() || (executedNanos == beganNanos() && !read.precedes(call));
    }

    /** The hash leaves out the call, whose answer may be a whole set. */
    @Override
    public int hashCode() {
        return 31 * rank + Long.hashCode(executedNanos);
    }

    Execution ranked(int newRank) {
        return new Execution(commit, call, executedNanos, newRank);
    }

    Command command() {
        return commit.command();
    }

    /** The item that the change concerns; null for a change of the whole object. */
    @Nullable
    Value item() {
        return Operations.item(command());
    }

    long committedNanos() {
        return commit.atNanos();
    }

    boolean isCommitted() {
        return commit.atNanos() != SimTime.NEVER;
    }
}
