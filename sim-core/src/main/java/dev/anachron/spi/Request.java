package dev.anachron.spi;

import dev.anachron.base.Command;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;

import org.jspecify.annotations.Nullable;

/**
 * A client's request. A retry has the same client and serial number, so that a store recognises it
 * (Raft dissertation, section 6.3).
 *
 * @param client the client to answer
 * @param serial the client's count of operations, from 1; with dotted versions, the connections of
 *     an open client count together
 * @param attempt counts how often the client has sent this request, from 1; an answer repeats it
 * @param command the operation
 * @param level the consistency that the client demands
 * @param atLeast the answering replica must have applied this version
 * @param context the versions of the object that the client has read: its change replaces these
 *     (Dynamo, section 4.1)
 * @param timestampNanos the time that the client gave its change, which orders it; 0 if the store
 *     decides
 * @param forLeader whether the client takes the node for the leader, and would rather be redirected
 *     than read a replica
 * @param router the router that passed it on and gets the answer; null if there is none
 */
public record Request(
        NodeId client,
        long serial,
        long attempt,
        Command command,
        ConsistencyLevel level,
        Version atLeast,
        VersionVector context,
        long timestampNanos,
        boolean forLeader,
        @Nullable NodeId router)
        implements Message {
    private Request with(long newAttempt, Command sent, VersionVector seen, @Nullable NodeId via) {
        return new Request(
                client,
                serial,
                newAttempt,
                sent,
                level,
                atLeast,
                seen,
                timestampNanos,
                forLeader,
                via);
    }

    /** This request of a client that has read these versions of the object. */
    public Request seen(VersionVector versions) {
        return with(attempt, command, versions, router);
    }

    /** This request, passed on by a router. */
    public Request by(NodeId passing) {
        return with(attempt, command, context, passing);
    }

    /**
     * Done.
     *
     * @param value the result
     * @param version the write that made the value a read returned, or that this write is
     * @param position how far the answering replica has applied
     */
    public Response.Done done(Value value, Version version, Version position) {
        return new Response.Done(serial, attempt, value, version, position, VersionVector.NONE);
    }

    /** Whether the client sent both for the same operation. */
    public boolean repeats(Request other) {
        return client.equals(other.client) && serial == other.serial;
    }

    /** This request with another attempt number. */
    public Request attempt(long number) {
        return number == attempt ? this : with(number, command, context, router);
    }

    @Override
    public @Nullable Message forged(RandomStream random) {
        Command other = command.forged(random);
        return other == null ? null : with(attempt, other, context, router);
    }

    @Override
    public void describe(Description to) {
        to.word("Request").serial(serial).value(command);
        if (command.readsOnly() || !level.equals(ConsistencyLevel.STRONG)) {
            to.word(level.text());
        }
        if (!atLeast.equals(Version.NONE)) {
            to.put("at-least", atLeast);
        }
        if (!context.isNone()) {
            to.word("knowing").value(context);
        }
        if (timestampNanos > 0) {
            to.put("timestamp", timestampNanos / SimTime.MICRO);
        }
        if (attempt > 1) {
            to.word("attempt").value(attempt);
        }
        if (router != null) {
            to.word("of").value(client);
        }
    }

    @Override
    public void label(Description to) {
        to.value(command);
        if (!command.readsOnly() && !level.equals(ConsistencyLevel.STRONG)) {
            to.word(level.text());
        }
    }
}
