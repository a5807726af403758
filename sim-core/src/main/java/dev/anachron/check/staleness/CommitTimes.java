package dev.anachron.check.staleness;

import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.history.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Knows when each write was committed, and so which committed writes a read missed. {@link
 * Staleness} measures with it. Retries that had no effect and conditional commands that changed
 * nothing are not writes.
 */
public abstract sealed class CommitTimes permits LoggedCommits, LeaderlessCommits {

    /**
     * Holds the question in a class of its own: threads could deadlock if initialising CommitTimes
     * needed its subclasses.
     */
    private static final class Choice {
        static final Dossier.Retained<CommitTimes> QUESTION =
                part -> WriteOrder.of(part).leaderless()
                        ? new LeaderlessCommits(part)
                        : new LoggedCommits(part);
    }

    /** Maps each version to the moment from which it names two writes, and so proves nothing. */
    final Map<Version, Long> reusedNanos = new LinkedHashMap<>();

    /** The comparison for an object is made for its first read, since many objects have none. */
    private final Map<ObjectCommits, Function<Operation, Missed>> comparisons =
            new LinkedHashMap<>();

    CommitTimes() {}

    /** The commits of one shard, or of a cluster without shards. */
    public static CommitTimes of(Dossier part) {
        return part.answer(Choice.QUESTION);
    }

    /**
     * The changes that a read's answer lacks, and that were committed before the read began. A
     * change that was committed at the same instant does not count, because either could have come
     * first. Of a counter's additions, it lacks only some.
     */
    public List<Commit> missed(Operation read) {
        return judge(read).commits().get();
    }

    /**
     * The commit of a write that a read is known to lack, for runs in which a disk went back in
     * time and versions were reused.
     */
    abstract Missed lostWithDisk(Operation write);

    /**
     * The commits of an operation's object, as they were when it ended; null if there were none.
     */
    abstract @Nullable ObjectCommits object(Operation operation);

    /** The moment from which reused versions make it unknown what a read lacks. */
    abstract long confusedSinceNanos(Operation read, ObjectKind kind);

    final long reusedNanos(Version version) {
        return reusedNanos.getOrDefault(version, SimTime.NEVER);
    }

    final Missed judge(Operation read) {
        ObjectCommits object = object(read);
        return object == null
                        || (read.version().equals(Version.NONE) && !read.value().equals(Value.NIL))
                        || confusedSinceNanos(read, object.kind) <= read.returnedNanos()
                ? Missed.NOTHING
                : comparisons.computeIfAbsent(object, ObjectCommits::comparison).apply(read);
    }
}
