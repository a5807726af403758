package dev.anachron.explain.transaction;

import dev.anachron.base.Action;
import dev.anachron.explain.TransactionClaim;
import dev.anachron.explain.TransactionClaim.Dependency;
import dev.anachron.spi.internal.TransactionStep.Committed;
import dev.anachron.spi.internal.TransactionStep.Executed;
import dev.anachron.spi.internal.TransactionStep.Snapshot;
import dev.anachron.trace.JournalEntry;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a cycle of dependencies among a few committed transactions (Adya, 1999), with the
 * statements behind each.
 */
public final class TransactionCycle {
    private TransactionCycle() {}

    /** As {@link TransactionClaim.Dependency}, before its transactions have numbers. */
    record Edge(Dependency.Kind kind, JournalEntry from, JournalEntry to) {}

    /** The cycle through all of these attempts in their order; empty if they form none. */
    static List<Edge> inOrder(List<TransactionAttempt> all) {
        List<Edge> edges = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            edge(all.get(i), all.get((i + 1) % all.size())).ifPresent(edges::add);
        }
        if (edges.isEmpty() || edges.size() < all.size()) {
            return List.of();
        }
        // The cycle begins with its earliest step, so that all its verdicts have the same story.
        int earliest = edges.indexOf(edges.stream()
                .min(Comparator.comparingInt(edge -> edge.from().index()))
                .orElseThrow());
        return Stream.concat(edges.stream().skip(earliest), edges.stream().limit(earliest))
                .toList();
    }

    /**
     * The shortest cycle among some transactions that includes one of {@code through}; empty if
     * none. Cycles without a real-time edge are preferred.
     */
    static List<Edge> shortest(List<TransactionAttempt> through, List<TransactionAttempt> among) {
        return through.stream()
                .map(start -> shortestThrough(start, among))
                .filter(cycle -> !cycle.isEmpty())
                .min(Comparator.comparing((List<Edge> cycle) -> cycle.stream()
                                .anyMatch(edge -> edge.kind() == Dependency.Kind.EARLIER))
                        .thenComparingInt(List::size))
                .orElse(List.of());
    }

    private static List<Edge> shortestThrough(
            TransactionAttempt start, List<TransactionAttempt> among) {
        List<List<TransactionAttempt>> paths = new ArrayList<>(List.of(List.of(start)));
        List<TransactionAttempt> reached = new ArrayList<>(List.of(start));
        for (int i = 0; i < paths.size(); i++) {
            if (edge(reached.get(i), start).isPresent()) {
                return inOrder(paths.get(i));
            }
            for (TransactionAttempt next : among) {
                if (!reached.contains(next) && edge(reached.get(i), next).isPresent()) {
                    reached.add(next);
                    paths.add(Stream.concat(paths.get(i).stream(), Stream.of(next))
                            .toList());
                }
            }
        }
        return List.of();
    }

    private static Optional<Edge> edge(TransactionAttempt from, TransactionAttempt to) {
        if (from.operation.id() == to.operation.id()) {
            return Optional.empty();
        }
        // A cycle is easiest to follow if both directions concern the same write.
        Optional<JournalEntry> missedBack = missed(to, from).map(Edge::to);
        return Stream.concat(seen(from, to), overwritten(from, to))
                .min(Comparator.comparing(edge -> !missedBack.equals(Optional.of(edge.from()))))
                .or(() -> missed(from, to))
                .or(() -> earlier(from, to));
    }

    private static Stream<Edge> seen(TransactionAttempt writer, TransactionAttempt reader) {
        return lastWrites(writer)
                .flatMap(write -> reader.entries.stream()
                        .filter(entry -> entry.read(key(write))
                                .filter(read -> read.writer()
                                        .equals(write.write().orElseThrow().writer()))
                                .isPresent())
                        .map(read -> new Edge(Dependency.Kind.SEEN, write, read)));
    }

    private static Stream<Edge> overwritten(TransactionAttempt first, TransactionAttempt second) {
        return lastWrites(first)
                .filter(write -> first.version(key(write)) < second.version(key(write)))
                .flatMap(write -> second.lastWrite(key(write)).stream()
                        .map(later -> new Edge(Dependency.Kind.OVERWRITTEN, write, later)));
    }

    /**
     * The edge from a read to a write that it missed. It prefers the read of an object that the
     * reader also writes, as in a lost update.
     */
    static Optional<Edge> missed(TransactionAttempt reader, TransactionAttempt writer) {
        return lastWrites(writer)
                .flatMap(write -> reader.all(Executed.class)
                        .filter(read -> misses(reader, read, writer, key(write)))
                        .map(read -> new Edge(Dependency.Kind.MISSED, read, write)))
                .min(Comparator.comparing(
                        edge -> reader.lastWrite(key(edge.to())).isEmpty()));
    }

    private static boolean misses(
            TransactionAttempt reader,
            JournalEntry statement,
            TransactionAttempt writer,
            String key) {
        Action first = statement.actions().getFirst();
        if (first.kind() == Action.Kind.APPEND) {
            // An append extends the list that its snapshot shows.
            return first.key().equals(key)
                    && writer.version(key) < reader.version(key)
                    && reader.snapshot(statement)
                            .filter(snapshot ->
                                    isOlder(snapshot, writer.commit().orElseThrow()))
                            .isPresent();
        } else if (statement.read(key).isEmpty()) {
            return covers(first.key(), key)
                    && first.kind() == Action.Kind.LOOKED
                    && statement
                            .node()
                            .equals(writer.lastWrite(key).orElseThrow().node());
        }
        Action read = statement.read(key).orElseThrow();
        boolean readsOwnWrite = read.version() == 0 && !read.writer().isEmpty();
        return !readsOwnWrite && read.version() < writer.version(key);
    }

    private static Optional<Edge> earlier(TransactionAttempt first, TransactionAttempt second) {
        return first.commit()
                .filter(commit ->
                        first.operation.ok() && first.operation.precedes(second.operation))
                .map(commit ->
                        new Edge(Dependency.Kind.EARLIER, commit, second.entries.getFirst()));
    }

    static boolean isOlder(JournalEntry snapshot, JournalEntry commit) {
        return commit.step() instanceof Committed committed
                && ((Snapshot) snapshot.step()).time() < committed.time();
    }

    /** Whether a {@link Statement#target} is this object, or a condition that includes it. */
    static boolean covers(String target, String key) {
        return target.endsWith("*")
                ? key.startsWith(target.substring(0, target.length() - 1))
                : target.equals(key);
    }

    private static Stream<JournalEntry> lastWrites(TransactionAttempt attempt) {
        return attempt.writtenKeys()
                .distinct()
                .filter(key -> attempt.version(key) > 0)
                .flatMap(key -> attempt.lastWrite(key).stream());
    }

    /** The object that a statement wrote. */
    public static String key(JournalEntry write) {
        return write.write().orElseThrow().key();
    }
}
