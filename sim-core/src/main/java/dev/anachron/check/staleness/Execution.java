package dev.anachron.check.staleness;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Operations;
import dev.anachron.check.staleness.CommitTimes.Commit;

import org.jspecify.annotations.Nullable;

/**
 * A change that the store has executed. A read may show it from its call on, and must show it after its commit.
 *
 * @param commit at {@link SimTime#NEVER} if no read must show it
 * @param beganNanos when its client asked for it
 * @param rank its place among the changes of its object
 */
record Execution(Commit commit, long beganNanos, int rank) {
    Command command() {
        return commit.command();
    }

    /** Null for a change of the whole object. */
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
