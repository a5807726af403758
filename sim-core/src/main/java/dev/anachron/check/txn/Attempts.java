package dev.anachron.check.txn;

import dev.anachron.base.Action;
import dev.anachron.base.Value;
import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@link Attempt}s of a run's transactions, and finds the write behind each value that
 * they read. Only a write of this very value can explain it. What the store says about writers and
 * versions only chooses among equal values.
 */
final class Attempts {
    private final List<Attempt> all = new ArrayList<>();
    /** The last attempt of each transaction, by the transaction's name. */
    private final Map<String, Attempt> lastAttempts = new LinkedHashMap<>();
    /** Attempts by the names that the store gave them. */
    private final Map<String, Attempt> byStoreName = new LinkedHashMap<>();

    private final Map<Written, List<Candidate>> byValue = new LinkedHashMap<>();
    private final Map<Versioned, Write> byVersion = new LinkedHashMap<>();
    private final Map<Written, Write> unwritten = new LinkedHashMap<>();
    private final Map<String, Value> initialValues = new LinkedHashMap<>();
    private final SortedSet<String> guessedKeys = new TreeSet<>();
    private final boolean ordered;

    private record Written(String key, boolean appends, Value value) {
        /** A record's own hash is the same for many pairs of a numbered key and a small number. */
        @Override
        public int hashCode() {
            return key.hashCode() * 0x9E3779B9 + value.hashCode();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Written written
                    && appends == written.appends
                    && value.equals(written.value)
                    && key.equals(written.key);
        }
    }

    private record Versioned(Written written, long version) {}

    private record Candidate(Attempt attempt, Write write) {}

    Attempts(History history) {
        SortedSet<String> keys = new TreeSet<>();
        TransactionNames.of(history).forEach((name, operation) -> {
            Attempt attempt = new Attempt(operation, false);
            all.add(attempt);
            lastAttempts.put(name, attempt);
            for (Write write : attempt.writes) {
                keys.add(write.key);
                register(attempt, write);
            }
            TransactionContents.actions(operation)
                    .forEach(action -> noteNameOrInitial(attempt, action));
        });
        PredicateReads predicateReads = new PredicateReads(history.operations(), keys);
        // Backwards, since the attempt that was read last is the one that may have committed.
        for (int i = all.size() - 1; i >= 0; i--) {
            explain(all.get(i), predicateReads);
        }
        implyReads();
        all.stream()
                .filter(attempt -> attempt.outcome() != Outcome.OK)
                .forEach(Attempt::listWrites);
        this.ordered = WriteIds.assign(all, unwritten.values());
    }

    /** The last attempt of each transaction in the order of their calls, and then earlier ones. */
    List<Attempt> all() {
        return all;
    }

    /** Whether the store's versions put the writes of each object into one order. */
    boolean ordered() {
        return ordered;
    }

    /**
     * The objects of which a client read a value that several transactions without an answer may
     * have written.
     */
    SortedSet<String> guessed() {
        return guessedKeys;
    }

    private void register(Attempt attempt, Write write) {
        Written written = new Written(write.key, write.appends, write.value);
        byValue.computeIfAbsent(written, _ -> new ArrayList<>()).add(new Candidate(attempt, write));
        if (write.version > 0) {
            byVersion.putIfAbsent(new Versioned(written, write.version), write);
        }
    }

    private void noteNameOrInitial(Attempt attempt, Action action) {
        if (action.kind().writes() && !action.writer().isEmpty()) {
            attempt.named = true;
            byStoreName.putIfAbsent(action.writer(), attempt);
        } else if (claimsInitial(action)) {
            initialValues.putIfAbsent(action.key(), action.value());
        }
    }

    /**
     * Whether a read names no writer, and so shows an initial value. Reads by a condition and of
     * lists never do.
     */
    private static boolean claimsInitial(Action action) {
        return action.kind() == Action.Kind.READ
                && action.writer().isEmpty()
                && !(action.value() instanceof Value.Listing);
    }

    private void explain(Attempt attempt, PredicateReads predicateReads) {
        int written = 0;
        for (Action action :
                predicateReads.onObjects(TransactionContents.actions(attempt.operation()))) {
            if (action.kind().writes()) {
                attempt.micros.add(MicroOperation.of(attempt.writes.get(written++)));
            } else {
                Kind kind = action.kind() == Action.Kind.FOUND ? Kind.READ_BY_CONDITION : Kind.READ;
                attempt.micros.add(new MicroOperation(
                        kind, action.key(), action.value(), sources(action, attempt)));
            }
        }
    }

    /**
     * Adds the reads that the writes of unanswered transactions imply. Without them, such a
     * transaction could explain any value.
     */
    private void implyReads() {
        for (Attempt attempt : all) {
            if (attempt.outcome() == Outcome.INFO && attempt.tookEffect()) {
                for (ImpliedRead read : ImpliedRead.of(
                        TransactionContents.statements(attempt.operation()), attempt.writes)) {
                    if (read.write().value instanceof Value.Int written) {
                        imply(attempt, read.write(), Value.of(written.number() - read.by()));
                    }
                }
            }
        }
    }

    /** Adds a read of a value if it is certain which write that came from. */
    private void imply(Attempt attempt, Write computed, Value value) {
        String key = computed.key;
        Written written = new Written(key, false, value);
        List<Write> writes = byValue.getOrDefault(written, List.of()).stream()
                .filter(candidate ->
                        !candidate.attempt.equals(attempt) && candidate.attempt.tookEffect())
                .filter(candidate -> candidate.attempt.operation().ok() || candidate.write.seen)
                .map(Candidate::write)
                .toList();
        List<Write> previous = writes.stream()
                .filter(write -> write.version == computed.version - 1)
                .toList();
        Value initialValue = initialValues.get(key);
        boolean initially = value.equals(initialValue)
                || (Value.NIL.equals(initialValue) && value.equals(Value.of(0)));
        boolean hasOneSource = initialValue != null
                && writes.size() + (initially ? 1 : 0) == 1
                && byValue.getOrDefault(new Written(key, false, Write.UNKNOWN), List.of()).stream()
                        .noneMatch(candidate -> candidate.attempt.outcome() == Outcome.INFO
                                && candidate.write.value.equals(Write.UNKNOWN));
        if (previous.size() == 1 && computed.version > 1) {
            attempt.implied.add(new MicroOperation(Kind.READ, key, value, previous));
        } else if (initialValue != null && initially && (hasOneSource || computed.version == 1)) {
            attempt.implied.add(new MicroOperation(Kind.READ, key, initialValue, List.of()));
        } else if (hasOneSource) {
            attempt.implied.add(new MicroOperation(Kind.READ, key, value, writes));
        }
    }

    private List<Write> sources(Action read, Attempt reader) {
        Value value = read.value();
        if (value instanceof Value.Listing list) {
            return sourcesOfItems(read, list.values());
        }
        if (value.equals(Value.NIL)
                || (claimsInitial(read) && value.equals(initialValues.get(read.key())))) {
            return List.of();
        }
        Written written = new Written(read.key(), false, value);
        // Once a transaction is done, its answer explains the value, whichever of its attempts the
        // store names.
        Attempt done = lastAttempts.get(TransactionNames.ofAttempt(read.writer()));
        Write confirmed = done != null
                        && done.operation().ok()
                        && done.operation().precedes(reader.operation())
                ? done.explaining(read.key(), false, value, read.version(), Integer.MAX_VALUE)
                : null;
        Write write = confirmed != null
                ? markSeen(confirmed, written, read.version())
                : findByWriter(read.writer(), written, read.version(), Integer.MAX_VALUE);
        return List.of(write == null ? findByValue(written, read.version(), List.of()) : write);
    }

    /**
     * The appends behind the items of a list. The writer that the read names appended the last
     * item, and perhaps some directly before it.
     */
    private List<Write> sourcesOfItems(Action read, List<Value> items) {
        Write[] writes = new Write[items.size()];
        Set<Write> taken = new LinkedHashSet<>();
        int before = Integer.MAX_VALUE;
        for (int i = writes.length - 1; i >= 0; i--) {
            Written item = new Written(read.key(), true, items.get(i));
            long version = Math.max(0, read.version() - (writes.length - 1 - i));
            Write own = before == 0 ? null : findByWriter(read.writer(), item, version, before);
            before = own == null ? 0 : own.index;
            writes[i] = own == null ? findByValue(item, version, taken) : own;
            if (byValue.getOrDefault(item, List.of()).size() > 1) {
                taken.add(writes[i]);
            }
        }
        return Arrays.asList(writes);
    }

    /** The write of the attempt that the store names; null if that one wrote no such value. */
    private @Nullable Write findByWriter(String writer, Written written, long version, int before) {
        Attempt attempt = byStoreName.get(writer);
        if (attempt == null) {
            Attempt latest = lastAttempts.get(TransactionNames.ofAttempt(writer));
            if (latest == null) {
                return null;
            }
            Operation operation = latest.operation();
            attempt = latest.named || operation.ok() ? new Attempt(operation, true) : latest;
        }
        Write write =
                attempt.explaining(written.key, written.appends, written.value, version, before);
        if (write == null) {
            return null;
        }
        if (!attempt.named) {
            attempt.named = true;
            byStoreName.put(writer, attempt);
            if (attempt.earlier()) {
                all.add(attempt);
            }
        }
        if (write.value.equals(Write.UNKNOWN)) {
            write.value = written.value;
            register(attempt, write);
        }
        return markSeen(write, written, version);
    }

    /**
     * The likeliest write of a value; a placeholder if no transaction wrote it.
     *
     * @param taken writes that explain other items of the same list
     */
    private Write findByValue(Written written, long version, Collection<Write> taken) {
        List<Candidate> candidates = byValue.get(written);
        if (candidates == null) {
            return unwritten.computeIfAbsent(
                    written, _ -> new Write(written.key, written.appends, written.value, 0, 0));
        }
        Write write = candidates.size() == 1
                ? candidates.getFirst().write
                : byVersion.get(new Versioned(written, version));
        if (write == null || taken.contains(write)) {
            write = candidates.stream()
                    .min(Comparator.comparing(
                                    (Candidate candidate) -> taken.contains(candidate.write))
                            .thenComparing(candidate -> candidate.attempt.outcome() == Outcome.FAIL)
                            .thenComparingLong(candidate -> candidate.write.version == 0
                                    ? 0
                                    : Math.abs(candidate.write.version - version))
                            // A list is explained from its end.
                            .thenComparingInt(
                                    candidate -> written.appends ? -candidate.write.index : 0))
                    .orElseThrow()
                    .write;
            long equallyLikely = candidates.stream()
                    .filter(candidate -> candidate.write.version == 0
                            && candidate.attempt.outcome() == Outcome.INFO)
                    .map(Candidate::attempt)
                    .distinct()
                    .count();
            if (write.version == 0 && equallyLikely > 1) {
                guessedKeys.add(written.key);
            }
        }
        return markSeen(write, written, version);
    }

    private Write markSeen(Write write, Written written, long version) {
        write.seen = true;
        if (write.version == 0 && version > 0) {
            write.version = version;
            byVersion.putIfAbsent(new Versioned(written, version), write);
        }
        return write;
    }
}
