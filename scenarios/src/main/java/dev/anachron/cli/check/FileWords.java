package dev.anachron.cli.check;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.histories.ObjectType;
import dev.anachron.histories.ReadHistory;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.report.Judged.Finding;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Expresses verdicts in the terms of the history's file. Some objects are checked as equivalent
 * ones: for example, a lock without tokens as a register that is set only if it is empty. The file
 * says acquire and release.
 */
final class FileWords {
    private final ReadHistory read;

    /** Prepares the terms for a history. */
    FileWords(ReadHistory read) {
        this.read = read;
    }

    Finding said(Finding finding) {
        Verdict verdict = finding.verdict();
        if (verdict.status() != Status.INVALID) {
            return finding;
        }
        SortedMap<String, String> terms = terms(verdict);
        String hint = hint(verdict);
        if (terms.isEmpty() && hint.isEmpty()) {
            return finding;
        }
        return new Finding(
                finding.checker(),
                finding.promise(),
                new Verdict(
                        verdict.status(),
                        said(verdict.reason(), terms) + hint,
                        verdict.evidence().stream()
                                .map(piece -> new Evidence(
                                        piece.operation(),
                                        piece.atNanos(),
                                        said(piece.text(), terms)))
                                .toList(),
                        verdict.tested()));
    }

    /** An operation with its result, without its client. */
    String said(Operation operation) {
        String term = term(operation);
        if (term == null) {
            return operation.textWithoutClient();
        }
        return term
                + (!operation.ok()
                        ? " (" + operation.outcome().text() + ")"
                        : operation.value().equals(Value.of(false)) ? " (refused)" : "");
    }

    private static String said(String text, SortedMap<String, String> terms) {
        String said = text;
        for (Map.Entry<String, String> term : terms.entrySet()) {
            said = said.replace(term.getKey(), term.getValue());
        }
        return said;
    }

    /**
     * The file's terms for the operations on the objects of a proof, by the texts of their
     * equivalents. A text comes before every text with which it begins.
     */
    private SortedMap<String, String> terms(Verdict verdict) {
        Set<String> keys = shown(verdict).stream()
                .map(operation -> operation.command().key())
                .collect(Collectors.toSet());
        SortedMap<String, String> terms = new TreeMap<>(Comparator.reverseOrder());
        for (Operation operation : read.history().operations()) {
            String term = keys.contains(operation.command().key()) ? term(operation) : null;
            if (term == null) {
                continue;
            }
            if (!(operation.command() instanceof Command.Dequeue)) {
                terms.put(operation.command().text(), term);
            }
            if (operation.ok() && !operation.value().equals(Value.of(false))) {
                terms.put(operation.textWithoutClient(), term);
            }
        }
        return terms;
    }

    /** The file's term for an operation; null if the checkers use the same. */
    private @Nullable String term(Operation operation) {
        Command command = operation.command();
        String key = command.key();
        boolean takes = command instanceof Command.PutIfAbsent;
        boolean frees = command instanceof Command.Delete
                || (command instanceof Command.CompareAndSet swap
                        && swap.value().equals(Value.NIL));
        boolean puts = command instanceof Command.Enqueue && command.argument().equals(key);
        boolean gets =
                command instanceof Command.Dequeue && operation.value().text().equals(key);
        return switch (read.type()) {
            case LOCK -> takes ? "acquire " + key : frees ? "release " + key : null;
            case UNORDERED_QUEUE -> puts ? "enqueue " + key : gets ? "dequeue → " + key : null;
            case UNIQUE_IDS -> takes ? "generate → " + key : null;
            default -> null;
        };
    }

    private List<Operation> shown(Verdict verdict) {
        return verdict.evidence().stream()
                .filter(piece -> piece.operation() >= 0)
                .map(piece -> read.history().operation(piece.operation()))
                .toList();
    }

    /** A hint for a history that was probably interpreted in a wrong way. */
    private String hint(Verdict verdict) {
        if (read.type() == ObjectType.QUEUE) {
            return " (That is for a queue that keeps its order; --model unordered-queue is for one that does"
                    + " not.)";
        }
        List<Operation> shown = shown(verdict);
        return Stream.concat(
                        shown.stream().flatMap(this::failed),
                        shown.stream().filter(this::mayBeInitial).map(FileWords::initial))
                .findFirst()
                .orElse("");
    }

    private static String initial(Operation seen) {
        String value = edn(seen.value());
        return " (If " + seen.command().key() + " held " + value
                + " before this history began, say --initial " + shell(value) + ".)";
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

    private static String shell(String edn) {
        return edn.matches("[\\w-]+") ? edn : "'" + edn + "'";
    }
}
