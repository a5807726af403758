package dev.anachron.check.order;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.trace.ByPosition;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A quick proof of sequential consistency: the store's own log is a valid order. This is the case
 * if every client moved only forward in the log, even if it lagged behind others, and if each read
 * returned the last write before its client's place. One pass over the history is enough; a search
 * for an order needs many.
 *
 * <p>If the proof fails, another order may still be valid.
 */
public final class SeenInOrder {
    /** By position, the write in the log and the position at which it was overwritten. */
    private final ByPosition<Written> log = new ByPosition<>();
    /** The position of the first write to each register. */
    private final Map<String, Long> firstWrites = new LinkedHashMap<>();
    /** The position in the log that each client has reached. */
    private final Map<NodeId, Place> places = new LinkedHashMap<>();

    private static final class Place {
        long position;
    }

    private static final class Written {
        final Operation write;
        long overwrittenAt = SimTime.NEVER;

        Written(Operation write) {
            this.write = write;
        }
    }

    private SeenInOrder() {}

    /** Whether the log proves sequential consistency. */
    public static boolean by(Dossier run) {
        if (run.parts().size() > 1 || WriteOrder.of(run).leaderless()) {
            return false; // no single log orders all writes
        }
        SeenInOrder seen = new SeenInOrder();
        for (Operation operation : run.history().operations()) {
            if (operation.outcome() != Outcome.FAIL && !seen.take(operation)) {
                return false;
            }
        }
        if (!seen.isOneLog()) {
            return false;
        }
        for (Operation operation : run.history().operations()) {
            if (operation.ok() && !seen.goesForward(operation)) {
                return false;
            }
        }
        return true;
    }

    /** Notes an acknowledged write. False if the proof does not cover this operation. */
    private boolean take(Operation operation) {
        if (!(operation.command() instanceof Command.Write) || !operation.ok()) {
            return operation.command() instanceof Command.Write
                    || operation.command() instanceof Command.Read;
        }
        Version version = operation.version();
        return !version.equals(Version.NONE)
                && log.putIfAbsent(version.position(), new Written(operation)) == null;
    }

    /**
     * Notes where each write was overwritten. False if epochs decrease along the log: then logs
     * have diverged, and there is no single one.
     */
    private boolean isOneLog() {
        Map<String, Written> last = new LinkedHashMap<>();
        long epoch = 0;
        for (long position = 1; position <= log.last(); position++) {
            Written written = log.get(position);
            if (written != null) {
                String key = written.write.command().key();
                Written before = last.put(key, written);
                if (before == null) {
                    firstWrites.put(key, position);
                } else {
                    before.overwrittenAt = position;
                }
                if (written.write.version().epoch() < epoch) {
                    return false;
                }
                epoch = written.write.version().epoch();
            }
        }
        return true;
    }

    /**
     * Moves a client forward to an operation's position. False if the client had passed it already.
     */
    private boolean goesForward(Operation operation) {
        Place client = places.computeIfAbsent(operation.client(), unused -> new Place());
        long place = client.position;
        long position = operation.version().position();
        client.position = Math.max(place, position);
        if (!operation.isRead()) {
            return position > place;
        }
        if (operation.version().equals(Version.NONE)) {
            return operation.value().equals(Value.NIL)
                    && place < firstWrites.getOrDefault(operation.command().key(), SimTime.NEVER);
        }
        Written read = log.get(position);
        return read != null && place < read.overwrittenAt && tells(operation, read.write);
    }

    private static boolean tells(Operation read, Operation write) {
        @Nullable Value written = Effect.of(write);
        return read.version().equals(write.version())
                && read.command().key().equals(write.command().key())
                && read.value().equals(written);
    }
}
