package dev.anachron.check.staleness;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Turns the writes or log entries of one object into {@link Execution}s: it puts them into the
 * store's order, finds the client's call behind each, and marks those that no read must show.
 */
final class ExecutionOrder {
    private record Call(NodeId client, long beganNanos, Command command) {
        static Call of(WriteOrder.Write write) {
            return new Call(write.what().client(), write.beganNanos(), write.command());
        }
    }

    private ExecutionOrder() {}

    /**
     * The executions in a store without a leader. A read must show a retried addition or append
     * only once.
     *
     * @param writes from the oldest to the newest
     */
    static List<Execution> withoutLeader(List<WriteOrder.Write> writes, History object) {
        Map<Call, Operation> calls = new LinkedHashMap<>();
        object.operations()
                .forEach(operation -> calls.putIfAbsent(
                        new Call(operation.client(), operation.invokedNanos(), operation.command()),
                        operation));
        Map<Call, WriteOrder.Write> firsts = new LinkedHashMap<>();
        writes.forEach(write -> firsts.merge(
                Call.of(write),
                write,
                (left, right) -> right.committedNanos() < left.committedNanos() ? right : left));
        List<Execution> all = new ArrayList<>();
        for (WriteOrder.Write write : writes) {
            Command command = write.command();
            boolean repeated = (command instanceof Command.Add || command instanceof Command.Append)
                    && !write.equals(firsts.get(Call.of(write)));
            all.add(new Execution(
                    new Commit(
                            write.version(),
                            repeated ? SimTime.NEVER : write.committedNanos(),
                            command),
                    calls.get(Call.of(write)),
                    write.began().atNanos(),
                    all.size()));
        }
        return all;
    }

    /**
     * The executions in a store with a log. No read must show an unacknowledged entry that was
     * discarded or is a rival, nor the repetition of an append.
     *
     * @param rivals other changes with the versions of the commits
     */
    static List<Execution> ofLog(
            List<Commit> commits,
            List<Commit> rivals,
            History object,
            Predicate<Version> discarded) {
        Set<Commit> optional = new LinkedHashSet<>(rivals);
        List<Commit> byVersion = new ArrayList<>(commits);
        byVersion.addAll(rivals);
        byVersion.sort(Comparator.comparing(Commit::entry));
        Calls calls = new Calls(
                object.operations().stream().filter(Operation::mayChange).toList());
        Set<Integer> appended = new LinkedHashSet<>();
        List<Execution> all = new ArrayList<>();
        for (Commit commit : acrossEpochs(byVersion)) {
            Operation acknowledged = calls.acknowledged(commit);
            Operation call = acknowledged != null ? acknowledged : calls.latest(commit);
            boolean mustBeShown = acknowledged != null
                    || !(discarded.test(commit.entry()) || optional.contains(commit));
            if (mustBeShown && call != null && commit.command() instanceof Command.Append) {
                mustBeShown = appended.add(call.id());
            }
            all.add(new Execution(
                    mustBeShown
                            ? commit
                            : new Commit(commit.entry(), SimTime.NEVER, commit.command()),
                    call,
                    commit.atNanos(),
                    all.size()));
        }
        return all;
    }

    /**
     * Within an epoch the log decides. Of two epochs, the entry that was committed later is the
     * newer one.
     */
    private static List<Commit> acrossEpochs(List<Commit> byVersion) {
        record Placed(Commit commit, long nanos) {}
        Map<Long, Long> latestNanos = new LinkedHashMap<>();
        List<Placed> placed = new ArrayList<>();
        for (Commit commit : byVersion) {
            placed.add(new Placed(
                    commit,
                    latestNanos.merge(commit.entry().epoch(), commit.atNanos(), Math::max)));
        }
        placed.sort(Comparator.comparingLong(Placed::nanos));
        return placed.stream().map(Placed::commit).toList();
    }

    /**
     * Finds the call behind a log entry. An entry does not name its call, but an acknowledged call
     * has the entry's version.
     */
    private static final class Calls {
        private final Map<List<Object>, Operation> byEntry = new LinkedHashMap<>();
        private final Map<Command, List<Operation>> answered = new LinkedHashMap<>();
        private final Map<Command, List<Operation>> unanswered = new LinkedHashMap<>();

        Calls(List<Operation> changes) {
            for (Operation change : changes) {
                if (change.ok()) {
                    byEntry.putIfAbsent(List.of(change.version(), change.command()), change);
                }
                (change.ok() ? answered : unanswered)
                        .computeIfAbsent(change.command(), _ -> new ArrayList<>())
                        .add(change);
            }
        }

        @Nullable
        Operation acknowledged(Commit commit) {
            return byEntry.get(List.of(commit.entry(), commit.command()));
        }

        /** The latest equal call without an answer; else the entry repeats an answered one. */
        @Nullable
        Operation latest(Commit commit) {
            Operation withoutAnswer = latest(unanswered, commit);
            return withoutAnswer != null ? withoutAnswer : latest(answered, commit);
        }

        private static @Nullable Operation latest(
                Map<Command, List<Operation>> calls, Commit commit) {
            List<Operation> equal = calls.getOrDefault(commit.command(), List.of());
            int begunCount =
                    firstIndex(equal, operation -> operation.invokedNanos() > commit.atNanos());
            return begunCount == 0 ? null : equal.get(begunCount - 1);
        }
    }
}
