package dev.anachron.cli.check;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.histories.ObjectType;
import dev.anachron.histories.ReadHistory;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.report.Judged.Finding;
import dev.anachron.run.Shell;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds a hint to a violation if the history was probably interpreted in a wrong way. */
final class ViolationHints {
    private final ReadHistory read;

    ViolationHints(ReadHistory read) {
        this.read = read;
    }

    Finding addedTo(Finding finding) {
        Verdict verdict = finding.verdict();
        String hint = verdict.status() == Status.INVALID ? hint(verdict) : "";
        return hint.isEmpty()
                ? finding
                : new Finding(
                        finding.checker(),
                        finding.promise(),
                        Verdict.invalid(verdict.reason() + hint, verdict.evidence()));
    }

    private List<Operation> shown(Verdict verdict) {
        return verdict.evidence().stream()
                .filter(piece -> piece.operation() >= 0)
                .map(piece -> read.history().operation(piece.operation()))
                .toList();
    }

    private String hint(Verdict verdict) {
        if (read.type() == ObjectType.QUEUE) {
            return " (That is for a queue that keeps its order; --model unordered-queue is for one that does"
                    + " not.)";
        }
        List<Operation> shown = shown(verdict);
        return Stream.concat(
                        shown.stream().flatMap(this::failed),
                        shown.stream().filter(this::mayBeInitial).map(ViolationHints::initial))
                .findFirst()
                .orElse("");
    }

    private static String initial(Operation seen) {
        String value = edn(seen.value());
        return " (If " + seen.command().key() + " held " + value
                + " before this history began, say --initial " + Shell.quoted(value) + ".)";
    }

    /** The items that a read returned although every operation that added them had failed. */
    private Stream<String> failed(Operation seen) {
        if (!seen.ok() || !seen.isRead()) {
            return Stream.empty();
        }
        Set<Value> failed = changes(seen)
                .filter(change -> change.outcome() == Outcome.FAIL)
                .map(change -> made(change.command()))
                .collect(Collectors.toSet());
        changes(seen)
                .filter(change -> change.outcome() != Outcome.FAIL)
                .forEach(change -> failed.remove(made(change.command())));
        return Value.items(seen.value()).stream()
                .filter(failed::contains)
                .map(item -> " (The operation that added " + item.text() + " had failed.)");
    }

    /** The value or the item that a command writes; nil for others. */
    private static Value made(Command command) {
        if (command instanceof Command.Write write) {
            return write.value();
        } else if (command instanceof Command.CompareAndSet swap) {
            return swap.value();
        } else if (command instanceof Command.PutIfAbsent put) {
            return put.value();
        } else if (command instanceof Command.Append append) {
            return append.item();
        }
        return command instanceof Command.Insert insert ? insert.item() : Value.NIL;
    }

    private Stream<Operation> changes(Operation seen) {
        return read.history().operations().stream()
                .filter(other -> other.command().key().equals(seen.command().key()))
                .filter(other -> !other.isRead());
    }

    /**
     * Whether an operation read a value that no operation can have written before, and that none
     * had replaced.
     */
    private boolean mayBeInitial(Operation seen) {
        if (!seen.ok() || !seen.isRead() || Value.isEmpty(seen.value())) {
            return false;
        }
        Set<Value> values = new HashSet<>(Value.items(seen.value()));
        values.add(seen.value());
        return changes(seen)
                .noneMatch(other -> (other.ok() && other.precedes(seen))
                        || (values.contains(made(other.command())) && !seen.precedes(other)));
    }

    private static String edn(Value value) {
        return value instanceof Value.Items ? "#" + value.text() : value.text();
    }
}
