package dev.anachron.history;

import dev.anachron.base.Command;
import dev.anachron.base.CommandWords;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.StoredText;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An operation as its client saw it, with the closed interval [invoked, returned] of true time.
 *
 * @param id its index in the order of beginnings, from 0
 * @param client the client, or a further connection of it
 * @param process Jepsen's process number; a client gets a new one after an {@code info}
 * @param command the command
 * @param invokedNanos when the client sent it
 * @param returnedNanos when the client learnt the outcome or gave up; {@link SimTime#NEVER} if the
 *     run ended first
 * @param outcome its outcome
 * @param value the result; {@link Value#NIL} for none
 * @param version the version that was read or written; NONE if unknown
 * @param position the last entry that the answering replica had applied; NONE if unknown
 * @param servedBy the replica that answered; null for none
 */
public record Operation(
        int id,
        NodeId client,
        int process,
        Command command,
        long invokedNanos,
        long returnedNanos,
        Outcome outcome,
        Value value,
        Version version,
        Version position,
        @Nullable NodeId servedBy) {
    /** The process number of artificial operations that set the initial values of objects. */
    public static final int BEFORE_ALL = -1;

    /** The time from invocation to return, which only has a meaning for {@link Outcome#OK}. */
    public long latencyNanos() {
        return returnedNanos - invokedNanos;
    }

    public boolean ok() {
        return outcome == Outcome.OK;
    }

    public boolean isRead() {
        return command instanceof Command.Read;
    }

    /**
     * The latest time at which it can have taken effect; {@link SimTime#NEVER} if the outcome is
     * unknown.
     */
    public long latestEffectNanos() {
        return outcome == Outcome.INFO ? SimTime.NEVER : returnedNanos;
    }

    /**
     * Whether it ended before the other one began. Operations of one connection are always in
     * order.
     */
    public boolean precedes(Operation other) {
        boolean backToBack = returnedNanos == other.invokedNanos
                && outcome != Outcome.INFO
                && client.equals(other.client)
                && id < other.id;
        return backToBack || latestEffectNanos() < other.invokedNanos;
    }

    /** Whether one client made both, over whichever of its connections. */
    public boolean sameClient(Operation other) {
        return client.equals(other.client) || client.owner().equals(other.client.owner());
    }

    /**
     * The order of all session models: whether its client had the answer before it began the other
     * one. Operations that overlap are not ordered, and one without an answer precedes none.
     */
    public boolean precedesInSession(Operation other) {
        return ok()
                && id < other.id
                && (client.equals(other.client)
                        || (returnedNanos < other.invokedNanos && sameClient(other)));
    }

    /**
     * Whether the operation changed something, or may have. A conditional command that answered
     * "no" did not.
     */
    public boolean mayChange() {
        return !command.readsOnly()
                && outcome != Outcome.FAIL
                && !(ok() && command.conditional() && value.equals(Value.of(false)));
    }

    /**
     * A part of this operation, such as a statement of a transaction. It has the same number and
     * times.
     */
    public Operation part(Command done, Outcome ended, Value result) {
        return new Operation(
                id,
                client,
                process,
                done,
                invokedNanos,
                returnedNanos,
                ended,
                result,
                version,
                position,
                servedBy);
    }

    /** This operation with another index. */
    public Operation numbered(int newId) {
        return new Operation(
                newId,
                client,
                process,
                command,
                invokedNanos,
                returnedNanos,
                outcome,
                value,
                version,
                position,
                servedBy);
    }

    /** This operation with another version. */
    public Operation with(Version newVersion) {
        return new Operation(
                id,
                client,
                process,
                command,
                invokedNanos,
                returnedNanos,
                outcome,
                value,
                newVersion,
                position,
                servedBy);
    }

    /** This operation at another time. */
    public Operation at(long newInvokedNanos, long newReturnedNanos) {
        return new Operation(
                id,
                client,
                process,
                command,
                newInvokedNanos,
                newReturnedNanos,
                outcome,
                value,
                version,
                position,
                servedBy);
    }

    /** {@code c1 read x → 3}, the form in explanations. */
    public String text() {
        return client.owner() + " " + textWithoutClient();
    }

    /** {@code read x → 3}, or {@code write x=4 (info)}. */
    public String textWithoutClient() {
        return CommandWords.of(command) + ending(Value::brief);
    }

    /** As {@link #text}, but with the command as the trace has it, for files that programs read. */
    public String traceText() {
        return client + " " + StoredText.of(command)
                + ending(held ->
                        held instanceof Value.Siblings ? StoredText.of(held) : Value.brief(held));
    }

    private String ending(Function<Value, String> spelling) {
        String result = ok() && command.answers() ? " → " + spelling.apply(value) : "";
        return result + (ok() ? "" : " (" + outcome.text() + ")");
    }
}
