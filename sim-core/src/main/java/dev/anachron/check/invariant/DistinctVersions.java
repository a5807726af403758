package dev.anachron.check.invariant;

import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.check.order.version.WriteOrder.Write;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives each write to a store without a leader a version of its own. A node whose disk has lost its
 * counter uses versions again, while other replicas still hold the earlier writes. The first write
 * keeps its version, and each later one gets a substitute. It takes the facts in the order of the
 * trace, so a version always means a write that was made before.
 */
final class DistinctVersions {
    private final WriteOrder order;

    /** By the store's version, the distinct versions of its writes so far. */
    private final Map<Version, List<Version>> uses = new LinkedHashMap<>();

    /** By distinct version. The sources of each write are distinct versions, too. */
    private final Map<Version, Write> writes = new LinkedHashMap<>();

    DistinctVersions(WriteOrder order) {
        this.order = order;
    }

    /** Takes a new write, and returns it with its distinct version. */
    Write add(Noted noted, Fact.Written written) {
        List<Version> madeOf = written.madeOf();
        Fact.Written what = uses.size() == writes.size()
                ? written // no version has a substitute yet
                : new Fact.Written(
                        written.version(),
                        written.client(),
                        written.command(),
                        written.value(),
                        madeOf == null
                                ? null
                                : madeOf.stream()
                                        .map(source -> sourceOf(written, source))
                                        .toList());
        List<Version> earlier = uses.computeIfAbsent(written.version(), _ -> new ArrayList<>());
        Write first = order.find(written.version());
        Write write = earlier.isEmpty() && first != null
                ? new Write(
                        first.version(), noted, what, first.beganNanos(), first.committedNanos())
                : new Write(substitute(), noted, what, noted.atNanos(), SimTime.NEVER);
        earlier.add(write.version());
        writes.put(write.version(), write);
        return write;
    }

    /** No store counts up to this epoch. */
    private Version substitute() {
        return new Version(Long.MAX_VALUE, writes.size());
    }

    private Version sourceOf(Fact.Written written, Version source) {
        Write write = best(
                source,
                candidate -> candidate.command().key().equals(written.command().key()),
                candidate -> written.command()
                        .appliedTo(candidate.what().value())
                        .equals(written.value()));
        return write == null ? source : write.version();
    }

    /** Takes an acknowledgement, which is about the coordinator's latest write of this version. */
    @Nullable
    Write acknowledge(Version version, long atNanos) {
        Write write = best(version, _ -> true, _ -> true);
        return write == null || write.committedNanos() <= atNanos
                ? write
                : writes.merge(
                        write.version(),
                        new Write(
                                write.version(),
                                write.began(),
                                write.what(),
                                write.beganNanos(),
                                atNanos),
                        (before, committed) -> committed);
    }

    /** The write that a replica stored or removed; null if it has not been made. */
    @Nullable
    Write of(Fact.Stored stored) {
        Fact.Stored.Content content = stored.content();
        return best(
                stored.version(),
                write -> content == null || write.command().key().equals(content.key()),
                write -> content == null || write.what().value().equals(content.value()));
    }

    /** The distinct version of an acknowledged operation. */
    Version of(Operation operation) {
        Write write = best(
                operation.version(),
                candidate -> candidate.began().atNanos() <= operation.returnedNanos(),
                candidate -> candidate.what().client().equals(operation.client())
                        && candidate.command().equals(operation.command()));
        return write == null ? operation.version() : write.version();
    }

    /** Of the possible writes of a version, the latest one that fits, or else the latest. */
    private @Nullable Write best(
            Version version, Predicate<Write> possible, Predicate<Write> fits) {
        Write best = null;
        for (Version distinct : uses.getOrDefault(version, List.of())) {
            Write later = Objects.requireNonNull(writes.get(distinct));
            if (possible.test(later) && (best == null || !fits.test(best) || fits.test(later))) {
                best = later;
            }
        }
        return best;
    }

    /** The write of a distinct version; null if there is none. */
    @Nullable
    Write find(Version distinct) {
        return writes.get(distinct);
    }

    /**
     * Whether the second of two distinct versions is newer, by the rule of
     * {@link WriteOrder#precedes}.
     */
    boolean precedes(Version older, Version newer) {
        Write first = writes.get(older);
        Write second = writes.get(newer);
        if (first == null || second == null || !(isSubstitute(first) || isSubstitute(second))) {
            return order.precedes(older, newer);
        }
        return first.committedNanos() < second.beganNanos()
                || (first.beganNanos() <= second.committedNanos()
                        && first.what().version().compareTo(second.what().version()) < 0);
    }

    /**
     * Whether a version has a place in the one order of the writes. With substitutes,
     * {@link #precedes} is not transitive.
     */
    boolean isRanked(Version distinct) {
        Write write = writes.get(distinct);
        return write != null && !isSubstitute(write);
    }

    /** Orders versions that have a rank from the oldest to the newest. */
    int compareRanks(Version left, Version right) {
        return order.compare(left, right);
    }

    private static boolean isSubstitute(Write write) {
        return !write.version().equals(write.what().version());
    }
}
