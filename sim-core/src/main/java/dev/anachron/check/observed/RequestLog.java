package dev.anachron.check.observed;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.history.Operation;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Request;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Finds in the clients' messages what the history lacks: which reads were weak, and which additions
 * arrived twice. A sweep must repeat its run to get the messages, so callers ask this last.
 */
public final class RequestLog {
    private static final Question<RequestLog> QUESTION = RequestLog::new;

    private record Call(NodeId client, long number) {}

    private record Direction(String key, int sign) {}

    /** The requests below the strongest level, by client and time. */
    private final Set<Call> weakReads = new LinkedHashSet<>();

    private final Set<Direction> repeated = new LinkedHashSet<>();

    private RequestLog(Dossier run) {
        Set<Call> arrived = new LinkedHashSet<>();
        for (TraceEvent event : run.trace().events()) {
            if (event instanceof Sent sent
                    && sent.message() instanceof Request request
                    && !request.level().equals(ConsistencyLevel.STRONG)) {
                weakReads.add(new Call(sent.from(), sent.atNanos()));
            } else if (event instanceof Delivered delivered
                    && delivered.message() instanceof Request request
                    && request.command() instanceof Command.Add add
                    && !arrived.add(new Call(request.client(), request.serial()))) {
                repeated.add(new Direction(add.key(), Long.signum(add.delta())));
            }
        }
    }

    public static RequestLog of(Dossier run) {
        return run.answer(QUESTION);
    }

    /** Whether a read asked for the protocol's strongest level. */
    boolean isStrong(Operation read) {
        return !weakReads.contains(new Call(read.client(), read.invokedNanos()));
    }

    /** Whether an addition with this sign arrived twice. */
    public boolean repeatsAddition(String key, int sign) {
        return repeated.contains(new Direction(key, sign));
    }
}
