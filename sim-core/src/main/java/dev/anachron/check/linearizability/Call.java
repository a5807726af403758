package dev.anachron.check.linearizability;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.ProgramOrder;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An operation as the search needs it.
 *
 * @param operation its number in the history
 * @param command the command
 * @param result the answer; null if it is not known, and for a write
 * @param invokedNanos the earliest moment of its effect
 * @param returnedNanos the latest moment of its effect; {@link SimTime#NEVER} if there is none,
 *     since it may also have no effect
 */
record Call(
        int operation,
        Command command,
        @Nullable Value result,
        long invokedNanos,
        long returnedNanos) {

    /** Whether the call has to take effect. */
    boolean certain() {
        return returnedNanos != SimTime.NEVER;
    }

    /**
     * Whether the call only observes: it does not change the object in any state that fits its
     * result.
     */
    boolean observes() {
        if (command instanceof Command.CompareAndSet cas) {
            return Value.of(false).equals(result)
                    || (result != null && cas.expected().equals(cas.value()));
        }
        return command.readsOnly() || (command.conditional() && Value.of(false).equals(result));
    }

    /**
     * The value that the call's answer shows the object to have had before; null if it shows none.
     */
    @Nullable
    Value needs() {
        if (command instanceof Command.CompareAndSet cas) {
            return Value.of(true).equals(result) ? cas.expected() : null;
        }
        if (command instanceof Command.Add add && result instanceof Value.Int sum) {
            return Value.of(sum.number() - add.delta());
        }
        return command.readsOnly() ? result : null;
    }

    /**
     * This call as seen before its return: it may still have no effect, but if it has one, its
     * answer is known.
     */
    Call pending() {
        return new Call(operation, command, result, invokedNanos, SimTime.NEVER);
    }

    /** Whether the call's return or its result is known. */
    boolean informed() {
        return certain() || result != null;
    }

    /**
     * This call with an unknown outcome. That only relaxes the problem: every legal history remains
     * legal.
     */
    Call relaxed() {
        return new Call(operation, command, null, invokedNanos, SimTime.NEVER);
    }

    /** The calls of one object that can make a history illegal. */
    static List<Call> of(List<Operation> operations) {
        ProgramOrder order = ProgramOrder.of(operations);
        List<Call> calls = new ArrayList<>(operations.size());
        for (int place = 0; place < operations.size(); place++) {
            if (operations.get(place).outcome() != Outcome.FAIL) {
                calls.add(of(order.moved(place)));
            }
        }
        return binding(calls);
    }

    private static Call of(Operation operation) {
        return new Call(
                operation.id(),
                operation.command(),
                answerMatters(operation) ? operation.value() : null,
                operation.invokedNanos(),
                operation.latestEffectNanos());
    }

    /**
     * Whether the answer restricts the order. The answer to a plain write does not, since no other
     * answer is possible.
     */
    private static boolean answerMatters(Operation operation) {
        return operation.ok() && operation.command().answers();
    }

    /**
     * Leaves out calls that cannot make a history illegal: reads of unknown outcome, and writes of
     * unknown outcome whose value no read returned, if there are only reads, writes and deletions.
     * Such writes may never have happened.
     */
    static List<Call> binding(List<Call> calls) {
        Set<Value> returned = plain(calls) ? returnedValues(calls) : null;
        List<Call> binding = new ArrayList<>(calls.size());
        for (Call call : calls) {
            if (call.certain() || !isIrrelevant(call, returned)) {
                binding.add(call);
            }
        }
        return binding;
    }

    /** Whether there are only reads, writes and deletions. */
    static boolean plain(List<Call> calls) {
        for (Call call : calls) {
            if (Entries.foreign(call.command()) && !(call.command() instanceof Command.Delete)) {
                return false;
            }
        }
        return true;
    }

    private static Set<Value> returnedValues(List<Call> calls) {
        Set<Value> returned = new LinkedHashSet<>();
        for (Call call : calls) {
            if (call.result() != null) {
                returned.add(call.result());
            }
        }
        return returned;
    }

    private static boolean isIrrelevant(Call call, @Nullable Set<Value> returned) {
        return call.command().readsOnly()
                || (returned != null
                        && call.command() instanceof Command.Write write
                        && !Value.isEmpty(write.value())
                        && !returned.contains(write.value()));
    }

    static ObjectKind kind(List<Call> calls) {
        return ObjectKind.ofCommands(calls.stream().map(Call::command));
    }
}
