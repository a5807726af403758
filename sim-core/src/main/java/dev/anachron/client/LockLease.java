package dev.anachron.client;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;

import org.jspecify.annotations.Nullable;

/**
 * The last lock that a client was granted, as far as it knows. Steps of a script need it, since
 * their author cannot know the token.
 *
 * @param endsNanos the end of its lease, by the client's own clock
 */
record LockLease(long token, long endsNanos) {
    static final LockLease NONE = new LockLease(Command.Write.NO_TOKEN, Long.MIN_VALUE);

    /**
     * The lock after a grant. Its lease counts from the request, which was sent before the lease
     * began, never from the answer.
     */
    static LockLease of(Value.Grant grant, long askedNanos) {
        return new LockLease(grant.token(), SimTime.plus(askedNanos, grant.leaseNanos()));
    }

    /**
     * The command with the lock's token; null for a write after the end of the lease, by the
     * client's own clock.
     */
    @Nullable
    Command with(Command command, long nowNanos) {
        if (command instanceof Command.Release release) {
            return new Command.Release(release.key(), token);
        }
        if (command instanceof Command.Write write && write.token() == Command.Write.OWN_TOKEN) {
            return nowNanos < endsNanos
                    ? new Command.Write(write.key(), write.value(), token)
                    : null;
        }
        return command;
    }
}
