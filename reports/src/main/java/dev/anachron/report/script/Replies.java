package dev.anachron.report.script;

import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;
import dev.anachron.spi.Request;
import dev.anachron.trace.Refusals;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The replies that a client got to the attempts of a request that did not succeed. */
public enum Replies {
    NONE,
    /** Some attempts were refused, and others got no reply. */
    SOME_REFUSALS,
    ONLY_REFUSALS;

    public static Replies to(Operation request, Dossier run) {
        return to(request, new StepMessages(List.of(request), run.trace()));
    }

    static Replies to(Operation request, StepMessages messages) {
        Map<List<Object>, Long> unansweredAttempts = new LinkedHashMap<>();
        long slowestNanos = -1;
        for (TraceEvent event : messages.attemptsAndRefusals(request)) {
            if (event instanceof Sent sent
                    && sent.message() instanceof Request asked
                    && asked.command().equals(request.command())) {
                unansweredAttempts.put(
                        List.of(sent.to(), asked.serial(), asked.attempt()), sent.atNanos());
            } else if (event instanceof Delivered got) {
                Long sentNanos = Refusals.of(got.message())
                        .map(no -> unansweredAttempts.remove(
                                List.<Object>of(got.from(), no.serial(), no.attempt())))
                        .orElse(null);
                if (sentNanos != null) {
                    slowestNanos = Math.max(slowestNanos, got.atNanos() - sentNanos);
                }
            }
        }
        if (slowestNanos < 0) {
            return NONE;
        }
        // The refusal of the last attempt may have been on its way when the client gave up.
        long dueNanos = messages.endNanos(request) - slowestNanos;
        return unansweredAttempts.values().stream().allMatch(nanos -> nanos >= dueNanos)
                ? ONLY_REFUSALS
                : SOME_REFUSALS;
    }
}
