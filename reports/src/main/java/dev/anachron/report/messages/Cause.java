package dev.anachron.report.messages;

import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.trace.RoleSpan;

import java.util.List;
import java.util.Optional;

/**
 * The thing whose messages a space-time diagram shows: a request, an election, or just a moment or
 * the first messages of a run.
 */
public sealed interface Cause {
    long fromNanos();

    /** The moment at which the cause was over, if it ever was. */
    long toNanos();

    /** A client's request. */
    record OfRequest(Operation request) implements Cause {
        @Override
        public long fromNanos() {
            return request.invokedNanos();
        }

        @Override
        public long toNanos() {
            return request.returnedNanos();
        }
    }

    /** The attempts of one or several rivals to become leader. */
    record OfElection(List<RoleSpan> attempts) implements Cause {
        @Override
        public long fromNanos() {
            return attempts.getFirst().fromNanos();
        }

        /** A candidate that is cut off may never learn the outcome. */
        @Override
        public long toNanos() {
            return Math.min(attempts.getLast().toNanos(), fromNanos() + SimTime.SECOND);
        }
    }

    /** The first messages from this moment on, in a run with neither requests nor elections. */
    record FirstMessages(long fromNanos) implements Cause {
        @Override
        public long toNanos() {
            return SimTime.NEVER;
        }
    }

    /** A moment without messages up to which the lanes reach, such as the loss of a write. */
    record Moment(long fromNanos) implements Cause {
        @Override
        public long toNanos() {
            return fromNanos;
        }
    }

    /** The election that is under way at this time, or else the next one. */
    static Optional<OfElection> election(Judged judged, long atNanos) {
        List<RoleSpan> attempts = judged.timeline().roles().stream()
                .filter(role -> role.role().stands())
                .toList();
        return attempts.stream()
                .filter(span -> span.toNanos() > atNanos)
                .findFirst()
                .map(first -> new OfElection(attempts.stream()
                        .filter(span -> span.role().equals(first.role())
                                && span.fromNanos() >= first.fromNanos()
                                && span.fromNanos() <= first.toNanos())
                        .toList()));
    }
}
