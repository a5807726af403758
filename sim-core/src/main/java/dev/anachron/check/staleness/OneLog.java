package dev.anachron.check.staleness;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.ObjectKind;
import dev.anachron.history.Operation;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Finds the commits of one object that a read missed, in a log whose entries were committed in
 * their order.
 */
final class OneLog extends ObjectCommits {
    OneLog(ObjectKind kind, List<Commit> commits, Supplier<List<Execution>> executions) {
        super(kind, commits, executions);
    }

    /**
     * Whether entries were committed in their order, and no epoch is followed by an earlier one.
     */
    static boolean isInOrder(List<Commit> commits) {
        for (int i = 1; i < commits.size(); i++) {
            Commit before = commits.get(i - 1);
            Commit commit = commits.get(i);
            if (commit.atNanos() < before.atNanos()
                    || commit.entry().epoch() < before.entry().epoch()) {
                return false;
            }
        }
        return true;
    }

    @Override
    Function<Operation, Missed> byValue() {
        return kind.accumulates()
                ? new LogValues(kind, executions.get(), super.byValue())::by
                : super.byValue();
    }

    @Override
    boolean mayHaveEqualValue(Version source, Value value) {
        List<Commit> equal = leaving(value);
        return !equal.isEmpty() && source.precedes(equal.getLast().entry());
    }

    @Override
    Missed after(Version version, Operation read) {
        int to = firstIndex(commits, commit -> commit.atNanos() >= read.invokedNanos());
        if (to == 0 || !version.precedes(commits.get(to - 1).entry())) {
            return Missed.NOTHING; // as most reads: not even the last one
        }
        int from = firstIndex(commits, commit -> version.precedes(commit.entry()));
        return Missed.inOrder(commits.subList(from, to));
    }
}
