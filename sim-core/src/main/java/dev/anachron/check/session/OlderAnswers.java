package dev.anachron.check.session;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Effect;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.check.observed.Writes;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.SessionStep;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds all reads of one object whose answer is older than one that their client had read before.
 * The check needs no versions. A change explains a read only if it began before the read ended.
 * This uses real time, so it only counts the reads of a history that is already known to violate
 * monotonic reads.
 */
final class OlderAnswers {
    private final BiPredicate<Operation, Operation> older;

    /**
     * The changes that leave a value in a register, or put an item into a set, a list or a text.
     */
    private final Map<Value, Writes> producers = new LinkedHashMap<>();

    private final Map<Value, Writes> removers = new LinkedHashMap<>();

    /** The changes that may take away any item, or lower a sum. */
    private final Writes clearers = new Writes();

    private final NavigableSet<String> words = new TreeSet<>();
    private int longestWord;
    private final boolean splitsUniquely;
    private final ObjectKind kind;

    /** A read, and how often it showed an item. */
    private record Shown(Operation read, int count) {}

    /** What one client has read so far. */
    private static final class Sight {
        /** The read with the newest value or the greatest sum. */
        @Nullable
        Operation newest;

        /**
         * The first change that can have left this value; of a counter, the last read that showed
         * an addition.
         */
        @Nullable
        Operation source;

        final Map<Value, Shown> items = new LinkedHashMap<>();

        /** By item, the read that showed it to be removed. */
        final Map<Value, Operation> gone = new LinkedHashMap<>();
    }

    private OlderAnswers(History object, ObjectKind kind, BiPredicate<Operation, Operation> older) {
        this.kind = kind;
        this.older = older;
        object.operations().stream().filter(Operation::mayChange).forEach(this::add);
        this.splitsUniquely = words.stream()
                .noneMatch(word -> Objects.toString(words.higher(word), "").startsWith(word));
    }

    /**
     * The reads that went back, client by client.
     *
     * @param older whether the first change is certainly older than the second
     */
    static List<BackwardRead> in(
            History object, ObjectKind kind, BiPredicate<Operation, Operation> older) {
        OlderAnswers answers = new OlderAnswers(object, kind, older);
        List<BackwardRead> found = new ArrayList<>();
        for (List<SessionStep> session :
                SessionStep.byClient(object.reads().toList()).values()) {
            Sight sight = new Sight();
            for (SessionStep step : session) {
                Operation known =
                        step.answer() ? null : answers.readWithNewerAnswer(sight, step.operation());
                if (known != null) {
                    found.add(new BackwardRead(known, step.operation()));
                } else if (step.answer()) {
                    answers.learn(sight, step.operation());
                }
            }
        }
        return found;
    }

    private void add(Operation change) {
        Command command = change.command();
        Value left = Effect.of(change);
        Value item = Operations.item(command);
        if (item != null) {
            writesOf(command instanceof Command.Remove ? removers : producers, item)
                    .add(change);
            if (kind.appends()
                    && item instanceof Value.Text text
                    && !text.content().isEmpty()) {
                words.add(text.content());
                longestWord = Math.max(longestWord, text.content().length());
            }
        } else if (!(command instanceof Command.Add add && add.delta() >= 0)) {
            clearers.add(change);
            if (left != null) {
                writesOf(producers, left).add(change);
            }
        }
    }

    private static Writes writesOf(Map<Value, Writes> changes, Value value) {
        return changes.computeIfAbsent(value, _ -> new Writes());
    }

    private static @Nullable Operation later(@Nullable Operation left, @Nullable Operation right) {
        return left == null
                        || (right != null && right.latestEffectNanos() >= left.latestEffectNanos())
                ? right
                : left;
    }

    /** An earlier read with a newer answer; null for none. */
    private @Nullable Operation readWithNewerAnswer(Sight sight, Operation read) {
        return switch (kind) {
            case ObjectKind.Register _ -> newerValue(sight, read);
            case ObjectKind.Counter _ -> greaterSum(sight, read);
            default -> newerItems(sight, read);
        };
    }

    private void learn(Sight sight, Operation read) {
        switch (kind) {
            case ObjectKind.Register _ -> learnValue(sight, read);
            case ObjectKind.Counter _ -> learnSum(sight, read);
            default -> learnItems(sight, read);
        }
    }

    private @Nullable Operation newerValue(Sight sight, Operation read) {
        Operation source = sight.source;
        boolean wentBack = source != null;
        for (Value sibling : Value.siblings(read.value())) {
            Value value = Effect.found(sibling);
            Operation last = writesOf(producers, value).lastFor(read);
            wentBack &= last == null
                    ? value.equals(Value.NIL)
                    : source != null && older.test(last, source);
        }
        return wentBack ? sight.newest : null;
    }

    private void learnValue(Sight sight, Operation read) {
        for (Value sibling : Value.siblings(read.value())) {
            Value value = Effect.found(sibling);
            Writes writes = writesOf(producers, value);
            Operation first =
                    value.equals(Value.NIL) || writes.lastFor(read) == null ? null : writes.first();
            if (first != null && (sight.source == null || sight.source.id() < first.id())) {
                sight.source = first;
                sight.newest = read;
            }
        }
    }

    private @Nullable Operation greaterSum(Sight sight, Operation read) {
        if (read.value().equals(Value.NIL)) {
            return writesOf(producers, Value.NIL).lastFor(read) == null ? sight.source : null;
        }
        return onlyGrew(read)
                        && sight.newest != null
                        && Operations.sum(read) < Operations.sum(sight.newest)
                ? sight.newest
                : null;
    }

    private boolean onlyGrew(Operation read) {
        return !(read.value() instanceof Value.Siblings) && clearers.lastFor(read) == null;
    }

    private void learnSum(Sight sight, Operation read) {
        if (read.value().equals(Value.NIL)) {
            return;
        }
        if (Operations.sum(read) != 0 || !read.version().equals(Version.NONE)) {
            sight.source = read;
        }
        if (onlyGrew(read) && greaterSum(sight, read) == null) {
            sight.newest = read;
        }
    }

    /** An earlier read with an item that this one lacks, or without one that this one has again. */
    private @Nullable Operation newerItems(Sight sight, Operation read) {
        Map<Value, Integer> shownCounts = counts(read.value());
        for (Map.Entry<Value, Shown> item : sight.items.entrySet()) {
            if (lacks(shownCounts, item) && !mayBeRemoved(item.getKey(), read)) {
                return item.getValue().read();
            }
        }
        Operation reappeared = null;
        for (Value item : shownCounts.keySet()) {
            reappeared = reappears(sight, item, read) ? sight.gone.get(item) : reappeared;
        }
        return reappeared;
    }

    private void learnItems(Sight sight, Operation read) {
        Map<Value, Integer> shownCounts = counts(read.value());
        for (Iterator<Map.Entry<Value, Shown>> items = sight.items.entrySet().iterator();
                items.hasNext(); ) {
            Map.Entry<Value, Shown> item = items.next();
            if (lacks(shownCounts, item)
                    && item.getValue().read().precedesInSession(read)
                    && mayBeRemoved(item.getKey(), read)) {
                if (!shownCounts.containsKey(item.getKey())) {
                    sight.gone.put(item.getKey(), read);
                }
                items.remove();
            }
        }
        shownCounts.forEach((item, count) -> {
            Shown before = sight.items.get(item);
            if (!reappears(sight, item, read) && (before == null || before.count() < count)) {
                sight.items.put(item, new Shown(read, count));
            }
        });
    }

    private static boolean lacks(Map<Value, Integer> shownCounts, Map.Entry<Value, Shown> item) {
        return shownCounts.getOrDefault(item.getKey(), 0) < item.getValue().count();
    }

    private boolean mayBeRemoved(Value item, Operation read) {
        Operation insertion = writesOf(producers, item).first();
        Operation removal = later(writesOf(removers, item).lastFor(read), clearers.lastFor(read));
        return removal != null && (insertion == null || !older.test(removal, insertion));
    }

    private boolean reappears(Sight sight, Value item, Operation read) {
        return sight.gone.containsKey(item) && staysOut(item, read);
    }

    /** Whether all insertions that a read can show are older than every removal of the item. */
    private boolean staysOut(Value item, Operation read) {
        Operation insertion = writesOf(producers, item).lastFor(read);
        Operation removal = writesOf(removers, item).first();
        return insertion != null
                && removal != null
                && clearers.lastFor(read) == null
                && older.test(insertion, removal);
    }

    /** How often an answer has each item; for siblings, the most that one of them has. */
    private Map<Value, Integer> counts(Value answer) {
        Map<Value, Integer> most = new LinkedHashMap<>();
        for (Value sibling : Value.siblings(answer)) {
            Map<Value, Integer> counts = new LinkedHashMap<>();
            (sibling instanceof Value.Text text ? words(text.content()) : Value.items(sibling))
                    .forEach(item -> counts.merge(item, 1, Integer::sum));
            most.forEach((item, count) -> counts.merge(item, count, Math::max));
            most = counts;
        }
        return most;
    }

    /** The appended words of a text, or its characters if one word begins with another. */
    private List<Value> words(String text) {
        List<Value> found = new ArrayList<>();
        for (int at = 0; at < text.length(); ) {
            String word = splitsUniquely
                    ? words.floor(text.substring(at, Math.min(text.length(), at + longestWord)))
                    : null;
            int length = word != null && text.startsWith(word, at) ? word.length() : 1;
            found.add(new Value.Text(text.substring(at, at + length)));
            at += length;
        }
        return found;
    }
}
