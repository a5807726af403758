package dev.anachron.check.linearizability;

import dev.anachron.base.Counts;
import dev.anachron.base.Value;
import dev.anachron.check.AbstractChecker;
import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.TimedEvidence;
import dev.anachron.check.Verdict;
import dev.anachron.check.linearizability.JustInTimeSearch.Answer;
import dev.anachron.check.linearizability.JustInTimeSearch.Found;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import dev.anachron.history.Outcome;
import dev.anachron.subject.Promise;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Linearizability (Herlihy and Wing, 1990): every operation takes effect at one instant between its
 * call and its return, as if there were a single copy. An {@code ok} operation must take effect in
 * this closed interval; a {@code fail} never does; an {@code info} may take effect at any time
 * after its call, or never.
 *
 * <p>The property is local: a history is linearizable if every object is. So objects are judged one
 * by one, and the verdict names the first breach of all registers. {@link Zones} decides registers
 * with unique written values, {@link UniqueQueue} decides queues that keep their order,
 * {@link GrowingCollection} decides large sets and lists that only grow. For all other objects
 * {@linkplain LogOrder the store's order} is tried, and then {@linkplain BeamSearch a search}. If
 * that gives up, {@link GrowingCollection} also decides texts and smaller collections.
 */
public final class Linearizable extends AbstractChecker {
    private final Budget budget;

    public Linearizable() {
        this(Budget.DEFAULT);
    }

    /** A checker with another budget for each object. */
    public Linearizable(Budget budget) {
        super(
                Promise.LINEARIZABLE,
                "Every operation takes effect at one instant between its call and its return, as if"
                        + " there were a single copy.");
        this.budget = budget;
    }

    @Override
    public Checker within(long configurations) {
        return new Linearizable(new Budget(configurations, budget.bytes()));
    }

    @Override
    public Verdict check(Dossier run) {
        History history = run.history();
        Zones zones = run.answer(Zones.QUESTION);
        Clash first = firstClash(zones);
        if (first != null) {
            List<Operation> operations = first.operations(Zones::clash);
            return invalid(
                    history,
                    withFailedChanges(operations, history),
                    encode(operations),
                    Found.illegalAt(first.stuck().id()));
        }
        Map<String, List<Operation>> undecided = undecided(history, zones);
        Verdict unknown = null;
        long explored = 0;
        for (ZonedRegister register : zones.registers()) {
            List<Operation> operations = undecided.get(register.key());
            if (operations == null || UniqueQueue.fits(operations)) {
                continue;
            }
            Wording overtaking = UniqueQueue.overtaking(operations, history.words());
            if (overtaking != null) {
                return invalid(
                        history,
                        new Wording(
                                overtaking.sentence(),
                                withRealTimes(history, overtaking.operations())));
            }
            GrowingCollection collection =
                    GrowingCollection.isLarge(operations) ? GrowingCollection.of(operations) : null;
            if (collection == null
                    ? LogOrder.proves(operations, run, budget)
                    : collection.conflictingItems().isEmpty()) {
                continue;
            }
            EncodedCalls encoded = encode(collection == null ? operations : collection.breach());
            Found found = BeamSearch.run(encoded, budget);
            explored += found.explored();
            if (collection == null && !found.decided()) {
                collection = GrowingCollection.of(operations);
                if (collection != null) {
                    encoded = encode(collection.breach());
                    found = BeamSearch.run(encoded, budget);
                }
            }
            if (found.illegal()) {
                return collection == null
                        ? invalid(history, operations, encoded, found)
                        : invalid(history, collection, encoded, found);
            }
            Wording bySuspect = found.legal() ? null : bySuspects(history, operations);
            if (bySuspect != null) {
                return invalid(history, bySuspect);
            }
            if (!found.legal() && unknown == null) {
                unknown = undecided(register.key(), found);
            }
        }
        if (unknown != null) {
            return unknown;
        }
        String fits = validReason(history, zones.registers().size(), explored);
        return OtherAnswers.wrongIn(history)
                ? Verdict.valid(fits)
                : Verdict.untested(fits + " " + OtherAnswers.NONE);
    }

    /**
     * Zones ignore failed changes, but the words for a read that is wrong by itself depend on them.
     */
    private static List<Operation> withFailedChanges(List<Operation> clash, History history) {
        Operation read = clash.getFirst();
        return clash.size() > 1
                ? clash
                : history.operations().stream()
                        .filter(operation -> operation.id() == read.id()
                                || (operation.outcome() == Outcome.FAIL
                                        && !read.precedes(operation)
                                        && operation
                                                .command()
                                                .key()
                                                .equals(read.command().key())))
                        .toList();
    }

    /** The first contradiction in any register. */
    private static @Nullable Clash firstClash(Zones zones) {
        return zones.registers().stream()
                .map(ZonedRegister::clash)
                .filter(Objects::nonNull)
                .min(Comparator.comparingLong((Clash clash) -> clash.stuck().returnedNanos())
                        .thenComparingInt(clash -> clash.stuck().id()))
                .orElse(null);
    }

    /** The registers that are certainly linearizable without a search. */
    public static Set<String> registers(Dossier run) {
        Set<String> certain = new LinkedHashSet<>();
        for (ZonedRegister register : run.answer(Zones.QUESTION).registers()) {
            if (!register.isUndecidedOrBroken()) {
                certain.add(register.key());
            }
        }
        return certain;
    }

    private static EncodedCalls encode(List<Operation> operations) {
        List<Call> calls = Call.of(operations);
        return EncodedCalls.of(new Effects(calls), calls);
    }

    /** By key, the operations on objects that zones cannot decide. */
    private static Map<String, List<Operation>> undecided(History history, Zones zones) {
        Map<String, List<Operation>> byKey = new TreeMap<>();
        for (ZonedRegister register : zones.registers()) {
            if (register.undecided()) {
                byKey.put(register.key(), new ArrayList<>());
            }
        }
        if (!byKey.isEmpty()) {
            for (Operation operation : history.operations()) {
                List<Operation> ofKey = byKey.get(operation.command().key());
                if (ofKey != null) {
                    ofKey.add(operation);
                }
            }
        }
        return byKey;
    }

    /** If a search gives up, a single answer may still show a contradiction. */
    private static @Nullable Wording bySuspects(History history, List<Operation> operations) {
        return Wordings.simple(Suspects.latestFirst(operations), operations, history.words());
    }

    /** The operations with their times in the history. */
    private static List<Operation> withRealTimes(History history, List<Operation> operations) {
        return operations.stream()
                .map(operation -> history.operation(operation.id()))
                .toList();
    }

    /**
     * The verdict on a breach.
     *
     * @param operations operations on one object that contradict each other, perhaps with other
     *     times than in the history
     */
    private static Verdict invalid(
            History history, List<Operation> operations, EncodedCalls encoded, Found found) {
        return invalid(
                history,
                wording(withRealTimes(history, operations), encoded, found, history.words()));
    }

    /** The verdict on a breach in a large collection, in the terms of the items that matter. */
    private static Verdict invalid(
            History history, GrowingCollection collection, EncodedCalls encoded, Found found) {
        List<Operation> timed = new ArrayList<>();
        for (Operation restricted : collection.breach()) {
            Operation whole = history.operation(restricted.id());
            timed.add(restricted.at(whole.invokedNanos(), whole.returnedNanos()));
        }
        Wording wording = wording(timed, encoded, found, history.words());
        List<String> items = collection.conflictingItems().stream()
                .map(Value::text)
                .distinct()
                .toList();
        return invalid(
                history,
                new Wording(
                        wording.sentence() + " Reads are shown with only the items that matter: "
                                + String.join(" and ", items) + ".",
                        wording.operations()));
    }

    private static Wording wording(
            List<Operation> timed, EncodedCalls encoded, Found found, OperationWords words) {
        Wording simple = Wordings.simple(
                timed.stream()
                        .filter(operation -> operation.id() == found.stuck())
                        .toList(),
                timed,
                words);
        return simple != null
                ? simple
                : Wordings.of(minimalProof(encoded, found, timed), timed, words);
    }

    private static Verdict invalid(History history, Wording wording) {
        return Verdict.invalid(
                wording.sentence(),
                wording.operations().stream()
                        .map(operation -> TimedEvidence.of(operation, history.words()))
                        .toList());
    }

    private static List<Operation> minimalProof(
            EncodedCalls encoded, Found found, List<Operation> timed) {
        BitSet core = new BitSet();
        ContradictingCalls.within(encoded, found).forEach(call -> core.set(call.operation()));
        return timed.stream().filter(operation -> core.get(operation.id())).toList();
    }

    private static Verdict undecided(String key, Found found) {
        return Verdict.unknown("Undecided for " + key + ": the search had used up its "
                + (found.answer() == Answer.OUT_OF_MEMORY ? "memory" : "budget") + " after "
                + found.explored() + " configurations.");
    }

    private static String validReason(History history, int objects, long explored) {
        return "Every operation fits an order of single steps ("
                + Counts.of(history.operations().size(), "operation") + " on "
                + Counts.of(objects, "object")
                + (explored == 0 ? "" : ", " + explored + " configurations looked at") + ").";
    }
}
