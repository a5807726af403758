package dev.anachron.check.staleness;

import dev.anachron.base.SimTime;

import java.util.List;
import java.util.function.Supplier;

/**
 * What a read lacks of the changes that were committed before it began.
 *
 * @param commits lists those changes only on demand, since a replica that is cut off misses more
 *     with every read. Of a counter, they are the latest ones that could explain its sum.
 * @param sinceNanos the first of their commits
 * @param count how many of them it lacks at least
 */
record Missed(Supplier<List<Commit>> commits, long sinceNanos, int count) {
    static final Missed NOTHING = new Missed(List::of, SimTime.NEVER, 0);

    static Missed of(List<Commit> commits) {
        long sinceNanos = SimTime.NEVER;
        for (Commit commit : commits) {
            sinceNanos = Math.min(sinceNanos, commit.atNanos());
        }
        return new Missed(() -> commits, sinceNanos, commits.size());
    }

    /** Takes changes that are already in the order of their commits, in constant time. */
    static Missed inOrder(List<Commit> commits) {
        return inOrder(commits, commits.size());
    }

    static Missed inOrder(List<Commit> commits, int count) {
        return commits.isEmpty()
                ? NOTHING
                : new Missed(() -> commits, commits.getFirst().atNanos(), count);
    }

    /** The changes of all parts, one part after the other. */
    static Missed together(List<Missed> parts) {
        long sinceNanos = SimTime.NEVER;
        int count = 0;
        for (Missed part : parts) {
            sinceNanos = Math.min(sinceNanos, part.sinceNanos);
            count += part.count;
        }
        return new Missed(
                () -> parts.stream()
                        .flatMap(part -> part.commits.get().stream())
                        .toList(),
                sinceNanos,
                count);
    }
}
