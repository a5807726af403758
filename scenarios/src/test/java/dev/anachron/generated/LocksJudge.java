package dev.anachron.generated;

import dev.anachron.base.Command;
import dev.anachron.base.Version;
import dev.anachron.history.Operation;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.TraceEvent.Completed;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The counts of lost updates and refused writes agree with the answers that the storage sent,
 * whether or not they arrived.
 */
final class LocksJudge implements Judge {
    @Override
    public void judge(Result result, Findings findings) {
        List<Operation> writes = result.operations().stream()
                .filter(one -> one.command() instanceof Command.Write write && write.fenced())
                .toList();
        if (writes.isEmpty() || findings.exempts(Exemption.LIES, result.hasLies())) {
            return;
        }
        List<Sent> sent = result.run().trace().of(Sent.class).toList();
        Map<Operation, Version> taken = new HashMap<>();
        long refused = 0;
        for (Operation write : writes) {
            long serial = serial(write, sent);
            for (Sent one : sent) {
                if (one.to().equals(write.client())
                        && one.message() instanceof Response.Done done
                        && done.serial() == serial) {
                    taken.put(write, write.ok() ? write.version() : done.version());
                }
            }
            refused += !write.ok() && endedWithRefusal(write, serial, result) ? 1 : 0;
        }
        long lost = writes.stream()
                .filter(write -> write.ok()
                        && taken.entrySet().stream()
                                .anyMatch(other -> overwroteUnseen(
                                        other.getKey(), other.getValue(), write, result)))
                .count();
        Map.of("lost-updates", lost, "refused-writes", refused).forEach((measure, right) -> {
            double said = result.judged().measure(measure);
            if (said != right) {
                findings.defect(
                        measure + " differs from the messages", said + ", counted " + right);
            }
        });
    }

    private static long serial(Operation write, List<Sent> sent) {
        for (Sent one : sent) {
            if (one.atNanos() >= write.invokedNanos()
                    && one.from().equals(write.client())
                    && one.message() instanceof Request request
                    && request.command().equals(write.command())) {
                return request.serial();
            }
        }
        return -1;
    }

    /**
     * A client that was paused may give up and get the refusal in the same instant, so the order of
     * the trace decides.
     */
    private static boolean endedWithRefusal(Operation write, long serial, Result result) {
        return result.run().trace().events().stream()
                .takeWhile(
                        event -> !(event instanceof Completed end && end.operation() == write.id()))
                .anyMatch(event -> event instanceof Delivered got
                        && got.to().equals(write.client())
                        && got.message() instanceof Response.Refused refusal
                        && refusal.serial() == serial);
    }

    private static boolean overwroteUnseen(
            Operation by, Version made, Operation lost, Result result) {
        String key = lost.command().key();
        Optional<Operation> read = result.operations().stream()
                .filter(one -> one.isRead()
                        && one.command().key().equals(key)
                        && Changes.inSession(one, by))
                .reduce((one, later) -> later);
        return !by.client().equals(lost.client())
                && by.command().key().equals(key)
                && lost.version().position() < made.position()
                && read.isPresent()
                && read.get().version().position() < lost.version().position();
    }
}
