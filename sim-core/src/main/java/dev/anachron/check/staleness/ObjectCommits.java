package dev.anachron.check.staleness;

import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Effect;
import dev.anachron.check.ObjectKind;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds which committed changes of one object a read missed. The object's kind decides whether the
 * read is compared by items, sum or version. Each subclass knows one kind of store, and so which
 * commits are newer than a version.
 */
abstract sealed class ObjectCommits permits OneLog, DivergedLogs, NoLeader {

    final ObjectKind kind;
    final List<Commit> commits;

    /** All executed changes. Only reads that are compared by their values need them. */
    final Supplier<List<Execution>> executions;

    private final Map<@Nullable Value, List<Commit>> commitsByValue = new LinkedHashMap<>();

    ObjectCommits(ObjectKind kind, List<Commit> commits, Supplier<List<Execution>> executions) {
        this.kind = kind;
        this.commits = commits;
        this.executions = executions;
    }

    /** The changes that are newer than a version, and were committed before a read began. */
    abstract Missed after(Version version, Operation read);

    /** The way to find what a read of this object lacks. */
    final Function<Operation, Missed> comparison() {
        return kind.hasItems() && kind.resets() != ObjectKind.Resets.WRITES
                ? new MissedItems(executions.get(), kind, this::outlasts)::by
                : byValue();
    }

    Function<Operation, Missed> byValue() {
        if (!(kind instanceof ObjectKind.Counter) || kind.resets() != ObjectKind.Resets.NONE) {
            return this::byVersion;
        }
        // Each sibling of a counter is the sum that one write left, as in a register.
        MissedAdditions additions = new MissedAdditions(executions.get());
        return read ->
                read.value() instanceof Value.Siblings ? byVersion(read) : additions.by(read);
    }

    /**
     * The commits newer than the read's version. If one of them left the same value, the read
     * counts as having returned that one.
     */
    Missed byVersion(Operation read) {
        Version source = source(read);
        Missed all = after(source, read);
        if (all.count() > 0 && mayHaveEqualValue(source, Effect.found(read.value()))) {
            List<Commit> missed = all.commits().get();
            for (int i = missed.size() - 1; i >= 0; i--) {
                Optional<Version> sameValue = standIn(missed.get(i), read);
                if (sameValue.isPresent()) {
                    return after(sameValue.get(), read);
                }
            }
        }
        return all;
    }

    /** The version whose value a read returned. */
    Version source(Operation read) {
        return read.version();
    }

    /**
     * A version, not older than this missed commit, that has the value of the read; empty if none
     * is known.
     */
    Optional<Version> standIn(Commit missed, Operation read) {
        return Optional.of(missed.entry())
                .filter(_ -> Effect.found(read.value()).equals(left(missed)));
    }

    boolean mayHaveEqualValue(Version source, Value value) {
        List<Commit> sameValue = leaving(value);
        return sameValue.size() > 1
                || (sameValue.size() == 1 && !sameValue.getFirst().entry().equals(source));
    }

    /**
     * Whether the store has merged a change with a removal that overlapped it, and kept the change.
     */
    boolean outlasts(Commit change, Commit removal, Operation read) {
        return false;
    }

    /** The value that a commit left; null if that depends on the value before. */
    @Nullable
    Value left(Commit commit) {
        return Effect.ifDone(commit.command());
    }

    final List<Commit> leaving(Value value) {
        if (commitsByValue.isEmpty()) {
            commitsByValue.put(Value.NIL, new ArrayList<>());
            for (Commit commit : commits) {
                commitsByValue
                        .computeIfAbsent(left(commit), _ -> new ArrayList<>(1))
                        .add(commit);
            }
        }
        return commitsByValue.getOrDefault(value, List.of());
    }
}
