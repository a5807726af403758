package dev.anachron.explain.transaction;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.txn.TransactionNames;
import dev.anachron.history.Operation;
import dev.anachron.spi.internal.AttemptId;
import dev.anachron.spi.internal.TransactionStep.Aborted;
import dev.anachron.spi.internal.TransactionStep.Waited;
import dev.anachron.trace.JournalEntry;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Groups the journal entries of a run into attempts, and finds an attempt by its entry, its
 * operation, or a value that it wrote.
 */
final class TransactionIndex {
    private static final Question<TransactionIndex> QUESTION = TransactionIndex::new;

    private final Map<AttemptId, TransactionAttempt> byId = new LinkedHashMap<>();
    private final Map<String, TransactionAttempt> byWriter = new LinkedHashMap<>();
    private final Map<Integer, List<TransactionAttempt>> byOperation = new LinkedHashMap<>();
    private final long completeUntilNanos;

    private TransactionIndex(Dossier run) {
        Map<String, Operation> operations = TransactionNames.of(run.history());
        List<JournalEntry> journal = run.trace().journal();
        for (JournalEntry entry : journal) {
            TransactionAttempt attempt = byId.computeIfAbsent(
                    entry.attempt(),
                    id -> new TransactionAttempt(Objects.requireNonNull(
                            operations.get(TransactionNames.of(id.client(), id.serial())))));
            attempt.entries.add(entry);
            entry.write().ifPresent(write -> byWriter.put(write.writer(), attempt));
        }
        all().forEach(attempt -> byOperation
                .computeIfAbsent(attempt.operation.id(), _ -> new ArrayList<>())
                .add(attempt));
        completeUntilNanos = journal.size() < JournalEntry.AT_MOST
                ? SimTime.NEVER
                : journal.getLast().atNanos() - 1;
    }

    static TransactionIndex of(Dossier run) {
        return run.answer(QUESTION);
    }

    /**
     * Whether the journal has all steps up to this moment. A journal has a size limit, and drops
     * later steps.
     */
    boolean covers(long untilNanos) {
        return untilNanos <= completeUntilNanos;
    }

    Stream<TransactionAttempt> all() {
        return byId.values().stream();
    }

    TransactionAttempt attempt(JournalEntry entry) {
        return Objects.requireNonNull(byId.get(entry.attempt()));
    }

    Stream<TransactionAttempt> attempts(Operation operation) {
        return byOperation.getOrDefault(operation.id(), List.of()).stream();
    }

    Stream<TransactionAttempt> attempts(List<AttemptId> ids) {
        return ids.stream().flatMap(id -> Stream.ofNullable(byId.get(id)));
    }

    /** The attempt with this name in {@link Action#writer}; none for an initial value. */
    Stream<TransactionAttempt> writer(String name) {
        return Stream.ofNullable(byWriter.get(name));
    }

    /** The attempts that a step names. */
    Stream<TransactionAttempt> others(JournalEntry entry) {
        return switch (entry.step()) {
            case Waited waited -> attempts(waited.blockers());
            case Aborted aborted -> writer(aborted.writer());
            default -> Stream.empty();
        };
    }
}
