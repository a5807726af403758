package dev.anachron.check.linearizability;

import static dev.anachron.check.Operations.writtenOrRead;

import dev.anachron.base.Command;
import dev.anachron.base.CommandWords;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.words.UnwrittenValue;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains in one sentence why some operations on one object are not linearizable. It tries the
 * common patterns first, such as a read of an overwritten value, and otherwise lists the operations
 * with their times.
 */
final class Wordings {

    private Wordings() {}

    /**
     * Puts the contradiction between {@code core}'s operations into words.
     *
     * @param core operations that contradict each other, in the order of invocation
     * @param all every operation on the object, to find out who wrote what was read
     */
    static Wording of(List<Operation> core, List<Operation> all, OperationWords words) {
        Wording wording =
                onlyReadsAndWrites(all) ? ofReads(core, all, words) : simple(core, all, words);
        if (wording == null && core.size() == 1) {
            wording = Sums.tooMuch(core.getFirst(), all, words);
        }
        return wording != null ? wording : general(core, all, words);
    }

    /** A contradiction that one operation shows by its answer alone; null if there is none. */
    static @Nullable Wording simple(
            List<Operation> suspects, List<Operation> all, OperationWords words) {
        if (onlyReadsAndWrites(all)) {
            return null;
        }
        Wording wording = Sums.of(suspects, all, words);
        return wording != null ? wording : Unaccounted.of(suspects, all, words);
    }

    private static @Nullable Wording ofReads(
            List<Operation> core, List<Operation> all, OperationWords words) {
        List<Operation> latestFirst = core.stream()
                .filter(Operation::isRead)
                .sorted(Comparator.comparingLong(Operation::invokedNanos).reversed())
                .toList();
        for (Operation read : latestFirst) {
            Wording wording = ofRead(read, core, all, words);
            if (wording != null) {
                return wording;
            }
        }
        return null;
    }

    /** The classic contradictions that involve one wrong read; null if it is none of them. */
    private static @Nullable Wording ofRead(
            Operation read, List<Operation> core, List<Operation> all, OperationWords words) {
        List<Operation> writers = writersOf(read, all);
        boolean written = !read.value().equals(Value.NIL);
        if (written && writers.isEmpty()) {
            return unwritten(read, all, words);
        }
        if (writers.size() > 1) {
            return null; // it is not known which of them it returned
        }
        Operation source = written ? writers.getFirst() : null;
        for (Operation other : core) {
            if (other.precedes(read)) {
                Wording wording = other.isRead()
                        ? overtaken(read, source, other, all, words)
                        : overwritten(read, source, other, words);
                if (wording != null) {
                    return wording;
                }
            }
        }
        Wording wording = thereAndBack(read, source, core, all, words);
        return wording != null ? wording : replaced(read, source, core, all, words);
    }

    private static Wording unwritten(Operation read, List<Operation> all, OperationWords words) {
        Operation failed = all.stream()
                .filter(operation ->
                        writes(operation, read.value()) && operation.outcome() == Outcome.FAIL)
                .findFirst()
                .orElse(null);
        if (read.value() instanceof Value.Siblings siblings) {
            return wording(
                    readText(read, words) + ": " + siblings.values().size()
                            + " values, where one copy would have one.",
                    read);
        }
        return wording(readText(read, words) + UnwrittenValue.but(read, failed), read);
    }

    /** A write began after the one that the read returned had ended, and ended before the read. */
    private static @Nullable Wording overwritten(
            Operation read, @Nullable Operation source, Operation write, OperationWords words) {
        if (source != null && !source.precedes(write)) {
            return null;
        }
        return wording(
                readText(read, write, words) + ", but " + write.client().owner() + "'s "
                        + CommandWords.owned(write.command()) + " had already been acknowledged at "
                        + words.moment(write.returnedNanos(), read.invokedNanos())
                        + (source == null
                                ? "."
                                : ", and it overwrote " + read.value().text() + "."),
                source,
                write,
                read);
    }

    /** A client had already read a newer value. */
    private static @Nullable Wording overtaken(
            Operation read,
            @Nullable Operation source,
            Operation other,
            List<Operation> all,
            OperationWords words) {
        Operation newer = writerOf(other, all);
        if (newer == null
                || other.value().equals(read.value())
                || (source != null && !source.precedes(newer))) {
            return null;
        }
        return wording(
                readText(read, other, words) + ", but " + other.client().owner()
                        + " had already read "
                        + other.value().text() + " at "
                        + words.moment(other.returnedNanos(), read.invokedNanos())
                        + (source == null
                                ? "."
                                : ", which was written after " + read.value().text() + "."),
                source,
                newer,
                other,
                read);
    }

    /** The value had been read before, then another value, and now the first one again. */
    private static @Nullable Wording thereAndBack(
            Operation read,
            @Nullable Operation source,
            List<Operation> core,
            List<Operation> all,
            OperationWords words) {
        for (Operation other : core) {
            if (!other.isRead() || !other.precedes(read) || other.value().equals(read.value())) {
                continue;
            }
            for (Operation first : core) {
                if (first.isRead() && first.value().equals(read.value()) && first.precedes(other)) {
                    return wording(
                            readText(read, other, words) + ", but "
                                    + first.client().owner()
                                    + " had read it before "
                                    + other.client().owner() + " read "
                                    + other.value().text() + " at "
                                    + words.moment(other.returnedNanos(), read.invokedNanos())
                                    + ": one write cannot take effect twice.",
                            source,
                            writerOf(other, all),
                            first,
                            other,
                            read);
                }
            }
        }
        return null;
    }

    /**
     * Another value came after this one, as two operations show, and existed before the read began.
     */
    private static @Nullable Wording replaced(
            Operation read,
            @Nullable Operation source,
            List<Operation> core,
            List<Operation> all,
            OperationWords words) {
        Set<Operation> known = new LinkedHashSet<>(core);
        for (Operation operation : core) {
            Operation writer = operation.isRead() ? writerOf(operation, all) : null;
            if (writer != null) {
                known.add(writer);
            }
        }
        for (Operation witness : known) {
            if (!witness.precedes(read) || writtenOrRead(witness).equals(read.value())) {
                continue;
            }
            for (Operation newer : known) {
                Operation older = writtenOrRead(newer).equals(writtenOrRead(witness))
                        ? before(newer, read.value(), known)
                        : null;
                if (older != null && witness.isRead() && isNewer(read, witness)) {
                    return olderBetweenNewer(witness, older, read, words);
                }
                if (older != null) {
                    return wording(
                            readText(read, witness, words) + ", but " + finishedText(witness)
                                    + " at "
                                    + words.moment(witness.returnedNanos(), read.invokedNanos())
                                    + ", and "
                                    + (newer.equals(witness) ? "that" : operationText(newer))
                                    + " began after " + finishedText(older) + ": "
                                    + read.value().text() + " had been overwritten.",
                            source,
                            writerOf(witness, all),
                            older,
                            newer,
                            witness,
                            read);
                }
            }
        }
        return null;
    }

    /** Whether the store itself counts what a read returned as newer than what another one did. */
    private static boolean isNewer(Operation read, Operation other) {
        return !other.version().equals(Version.NONE) && other.version().precedes(read.version());
    }

    /**
     * The read returned an older value, although the newer one was there both before and after it.
     */
    private static Wording olderBetweenNewer(
            Operation read, Operation newer, Operation later, OperationWords words) {
        return wording(
                readText(read, newer, words) + ", but " + finishedText(newer) + " at "
                        + words.moment(newer.returnedNanos(), read.invokedNanos()) + ", and "
                        + later.client().owner() + " read " + later.value().text() + " later, too: "
                        + writtenOrRead(read).text() + " had been overwritten.",
                newer,
                read,
                later);
    }

    private static @Nullable Operation before(
            Operation operation, Value value, Set<Operation> known) {
        return known.stream()
                .filter(other -> writtenOrRead(other).equals(value) && other.precedes(operation))
                .findFirst()
                .orElse(null);
    }

    private static String finishedText(Operation operation) {
        return operation.isRead()
                ? operation.client().owner() + " had already read "
                        + operation.value().text()
                : operation.client().owner() + "'s " + CommandWords.owned(operation.command())
                        + " had already been acknowledged";
    }

    private static String operationText(Operation operation) {
        return operation.client().owner()
                + (operation.isRead()
                        ? "'s read of " + operation.value().text()
                        : "'s " + CommandWords.owned(operation.command()));
    }

    private static Wording general(
            List<Operation> core, List<Operation> all, OperationWords words) {
        List<Operation> named = new ArrayList<>(core);
        long beginNanos = core.stream().mapToLong(Operation::invokedNanos).min().orElse(0);
        for (Operation operation : core) {
            Operation source = operation.isRead() ? writerOf(operation, all) : null;
            // a contradiction that holds for every initial value must not begin earlier: everything
            // since then would become part of it
            if (source != null
                    && (onlyReadsAndWrites(all) || source.invokedNanos() >= beginNanos)) {
                named.add(source);
            }
        }
        List<Operation> ordered = Wording.inOrder(named.stream());
        return new Wording(
                ordered.stream()
                                .map(request -> brief(request, words))
                                .collect(Collectors.joining("; "))
                        + ": no order of everything on "
                        + core.getFirst().command().key()
                        + " lets each of these take effect between its call and its return.",
                ordered);
    }

    /** Whether the object is only read and written. */
    private static boolean onlyReadsAndWrites(List<Operation> all) {
        return all.stream()
                .allMatch(operation ->
                        operation.isRead() || operation.command() instanceof Command.Write);
    }

    private static Wording wording(String sentence, @Nullable Operation... operations) {
        return Wording.of(sentence, Stream.of(operations).filter(Objects::nonNull));
    }

    private static String readText(Operation read, OperationWords words) {
        return read.text() + " at " + words.moment(read.invokedNanos());
    }

    private static String readText(Operation read, Operation earlier, OperationWords words) {
        return read.text() + " at " + words.moment(read.invokedNanos(), earlier.returnedNanos());
    }

    private static String brief(Operation operation, OperationWords words) {
        return words.text(operation) + " ("
                + words.moment(operation.invokedNanos(), operation.latestEffectNanos()) + " to "
                + words.moment(operation.latestEffectNanos(), operation.invokedNanos()) + ")";
    }

    /** The write of this value, if there is only one. */
    private static @Nullable Operation writerOf(Operation read, List<Operation> all) {
        List<Operation> writers = writersOf(read, all);
        return writers.size() == 1 ? writers.getFirst() : null;
    }

    private static List<Operation> writersOf(Operation read, List<Operation> all) {
        return all.stream()
                .filter(operation -> operation.outcome() != Outcome.FAIL
                        && writes(operation, read.value())
                        && operation.invokedNanos() <= read.returnedNanos())
                .toList();
    }

    private static boolean writes(Operation operation, Value value) {
        return operation.command() instanceof Command.Write write && value.equals(write.value());
    }
}
