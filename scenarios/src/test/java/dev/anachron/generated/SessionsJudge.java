package dev.anachron.generated;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The session guarantees by their definitions (Terry and others, 1994). The proof of a violation
 * has the two operations that its guarantee relates, or a value that no changes give. A guarantee
 * does not hold if values alone show that a read lacks a change.
 */
final class SessionsJudge implements Judge {
    private enum Guarantee {
        MONOTONIC_READS,
        READ_YOUR_WRITES,
        MONOTONIC_WRITES,
        WRITES_FOLLOW_READS;

        String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        boolean relates(Operation first, Operation second) {
            boolean after = Changes.inSession(first, second);
            boolean readAfter =
                    after && second.ok() && reads(second) && key(first).equals(key(second));
            return switch (this) {
                case MONOTONIC_READS -> readAfter && reads(first);
                case READ_YOUR_WRITES -> readAfter && Changes.possible(first);
                case MONOTONIC_WRITES ->
                    after && Changes.possible(first) && Changes.possible(second);
                case WRITES_FOLLOW_READS ->
                    Changes.possible(second)
                            && (after || first.equals(second))
                            && (first.isRead() || first.command().conditional());
            };
        }
    }

    @Override
    public void judge(Result result, Findings findings) {
        if (result.transactions() || !result.onlyData()) {
            return;
        }
        Map<String, Contents> objects = new TreeMap<>();
        result.run()
                .history()
                .byKey()
                .forEach((key, part) -> objects.put(key, new Contents(part.operations())));
        for (Guarantee guarantee : Guarantee.values()) {
            Verdict verdict = result.verdict(guarantee.text());
            if (verdict != null && verdict.status() == Status.INVALID) {
                List<Operation> proof = verdict.evidence().stream()
                        .map(piece -> result.run().history().operation(piece.operation()))
                        .toList();
                if (proof.stream()
                                .noneMatch(first -> proof.stream()
                                        .anyMatch(second -> guarantee.relates(first, second)))
                        && proof.stream()
                                .allMatch(one -> Objects.requireNonNull(objects.get(key(one)))
                                        .give(one))) {
                    findings.defect(
                            guarantee.text() + " is violated without its operations",
                            verdict.reason());
                }
                if (restsOnReusedVersion(result, verdict, proof)) {
                    findings.defect(
                            guarantee.text() + " is violated by a reused version",
                            verdict.reason());
                }
            } else if (verdict != null && verdict.status() == Status.VALID) {
                objects.values().stream()
                        .flatMap(object -> object.breaking(guarantee))
                        .findFirst()
                        .ifPresent(read -> findings.defect(
                                guarantee.text() + " holds against the values", read.text()));
            }
        }
    }

    /**
     * One leader cannot have applied a change after another that began when the first had ended.
     */
    private static boolean restsOnReusedVersion(
            Result result, Verdict verdict, List<Operation> proof) {
        List<Operation> changes = proof.stream()
                .filter(one -> !one.isRead())
                .distinct()
                .sorted(Comparator.comparingInt(Operation::id))
                .toList();
        if (result.run().history().circumstances().leaderless()
                || changes.size() != 2
                || !verdict.reason().contains("the store applied after")) {
            return false;
        }
        Operation first = changes.get(0);
        Operation second = changes.get(1);
        return second.ok()
                && Changes.before(first, second)
                && key(first).equals(key(second))
                && first.version().epoch() == second.version().epoch()
                && second.version().precedes(first.version());
    }

    /** A conditional command that is refused has only read its object. */
    private static boolean reads(Operation operation) {
        return operation.isRead() || operation.value().equals(Value.of(false));
    }

    private static String key(Operation operation) {
        return operation.command().key();
    }

    /** What the answers about one object tell by their values. */
    private static final class Contents {
        private final List<Operation> changes;
        private final List<Operation> reads;
        private final boolean oneType;
        private final boolean growingSum;

        /** By the number of a read, the changes that it certainly includes. */
        private final Map<Integer, List<Operation>> shown = new HashMap<>();

        /** By the number of a read, the changes that it certainly lacks. */
        private final Map<Integer, List<Operation>> lacking = new HashMap<>();

        Contents(List<Operation> operations) {
            changes = operations.stream().filter(Changes::possible).toList();
            reads = operations.stream()
                    .filter(one ->
                            one.ok() && one.isRead() && !(one.value() instanceof Value.Siblings))
                    .toList();
            oneType = Changes.ofOneType(changes);
            growingSum = changes.stream().allMatch(one -> delta(one) > 0);
            if (oneType) {
                changes.forEach(change -> Changes.argument(change.command())
                        .ifPresent(item -> lookFor(change, item)));
            }
        }

        private void lookFor(Operation change, Value item) {
            boolean text = change.command() instanceof Command.Append;
            boolean unique = arguments().filter(other -> has(other, item, text)).count() == 1;
            boolean stays = changes.stream()
                    .map(Operation::command)
                    .noneMatch(one -> one instanceof Command.Delete
                            || (one instanceof Command.Remove remove
                                    && remove.item().equals(item)));
            boolean overwritable = Changes.type(change.command()) == Command.Write.class;
            for (Operation read : reads) {
                boolean there = has(read.value(), item, text);
                if (there ? unique : stays && (!overwritable || read.value().equals(Value.NIL))) {
                    (there ? shown : lacking)
                            .computeIfAbsent(read.id(), _ -> new ArrayList<>())
                            .add(change);
                }
            }
        }

        private Stream<Value> arguments() {
            return changes.stream().flatMap(one -> Changes.argument(one.command()).stream());
        }

        private static boolean has(Value value, Value item, boolean text) {
            return text
                    ? content(value).contains(content(item))
                    : ValuesJudge.parts(value).anyMatch(item::equals);
        }

        private List<Operation> shown(Operation read) {
            return shown.getOrDefault(read.id(), List.of());
        }

        Stream<Operation> breaking(Guarantee guarantee) {
            return reads.stream()
                    .filter(read -> lacksChange(guarantee, read)
                            || (growingSum && wrongSum(guarantee, read))
                            || lacksOwnAddition(guarantee, read));
        }

        private boolean lacksChange(Guarantee guarantee, Operation read) {
            Set<Integer> absent = lacking.getOrDefault(read.id(), List.of()).stream()
                    .map(Operation::id)
                    .collect(Collectors.toSet());
            List<Operation> seconds = switch (guarantee) {
                case MONOTONIC_READS, READ_YOUR_WRITES -> List.of(read);
                case MONOTONIC_WRITES, WRITES_FOLLOW_READS -> shown(read);
            };
            return !absent.isEmpty()
                    && Stream.concat(changes.stream(), reads.stream())
                            .filter(first -> seconds.stream()
                                    .anyMatch(second -> guarantee.relates(first, second)))
                            .flatMap(first ->
                                    first.isRead() ? shown(first).stream() : Stream.of(first))
                            .anyMatch(due -> absent.contains(due.id()));
        }

        private boolean lacksOwnAddition(Guarantee guarantee, Operation read) {
            return read.value().equals(Value.NIL)
                    && changes.stream().allMatch(one -> one.command() instanceof Command.Add)
                    && changes.stream().anyMatch(own -> guarantee.relates(own, read));
        }

        private boolean wrongSum(Guarantee guarantee, Operation read) {
            long sum = Changes.number(read.value());
            return sum > changes.stream().mapToLong(Contents::delta).sum()
                    || sum
                            < changes.stream()
                                    .filter(own -> guarantee.relates(own, read))
                                    .mapToLong(Contents::delta)
                                    .sum()
                    || reads.stream()
                            .anyMatch(earlier -> guarantee.relates(earlier, read)
                                    && sum < Changes.number(earlier.value()));
        }

        /**
         * Whether some of the other changes, each made once, certainly give the value that an
         * operation found.
         */
        boolean give(Operation operation) {
            Value found = operation.command() instanceof Command.CompareAndSet swap
                    ? swap.expected()
                    : operation.isRead() ? operation.value() : Value.NIL;
            if (found.equals(Value.NIL)) {
                return true;
            } else if (!oneType || changes.isEmpty()) {
                return false;
            } else if (changes.get(0).command() instanceof Command.Add) {
                Set<Long> sums = new HashSet<>(Set.of(0L));
                changes.stream()
                        .filter(one -> one.invokedNanos() <= operation.returnedNanos())
                        .forEach(one ->
                                List.copyOf(sums).forEach(sum -> sums.add(sum + delta(one))));
                return sums.contains(Changes.number(found));
            }
            return changes.get(0).command() instanceof Command.Append
                    ? found instanceof Value.Text
                            && joins(
                                    content(found),
                                    arguments().map(Contents::content).toList())
                    : changes.stream()
                            .filter(one -> !one.equals(operation))
                            .flatMap(one -> Changes.argument(one.command()).stream())
                            .toList()
                            .containsAll(ValuesJudge.parts(found).toList());
        }

        private static boolean joins(String text, List<String> words) {
            return text.isEmpty()
                    || words.stream().distinct().filter(text::startsWith).anyMatch(word -> {
                        List<String> others = new ArrayList<>(words);
                        others.remove(word);
                        return joins(text.substring(word.length()), others);
                    });
        }

        private static String content(Value value) {
            return value instanceof Value.Text text ? text.content() : "";
        }

        private static long delta(Operation change) {
            return change.command() instanceof Command.Add add ? add.delta() : 0;
        }
    }
}
