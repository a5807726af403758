package dev.anachron.check.txn;

import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.txn.Deduction.Order;
import dev.anachron.check.txn.Deduction.Proof;
import dev.anachron.check.txn.DependencyCycle.Step;
import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Explains an anomaly in words: what each transaction read, and why no order is possible. */
final class AnomalyText {
    /**
     * Transactions with at most this many operations are shown whole. Of longer ones, only the
     * operations that matter are shown.
     */
    private static final int MAX_WHOLE_LENGTH = 6;

    /** The reason names this many steps of a longer cycle; the evidence has all. */
    private static final int MAX_NAMED_STEPS = 20;

    private final Transactions txns;
    private final ValueWriters writers;
    /** By key, the read of its longest list; null until a story needs it. */
    private int @Nullable [] longest;

    private final IntUnaryOperator numbers;

    AnomalyText(Transactions txns, ValueWriters writers, IntUnaryOperator numbers) {
        this.numbers = numbers;
        this.txns = txns;
        this.writers = writers;
    }

    Verdict of(Anomaly anomaly) {
        List<Evidence> evidence = evidence(wholeProof(anomaly.transactions()));
        return Verdict.invalid(
                anomaly.what().text() + ": "
                        + anomaly.text().apply(inOrder(anomaly.transactions())),
                evidence);
    }

    /** The number with which a transaction is named. */
    int number(int transaction) {
        return numbers.applyAsInt(transaction);
    }

    /** The name of the first, second … of these transactions. */
    private IntFunction<String> inOrder(List<Integer> transactions) {
        transactions.forEach(this::number);
        return place -> "T" + numbers.applyAsInt(transactions.get(place - 1));
    }

    /**
     * The verdict on transactions that no order of their writes fits, if there is no simpler
     * reason.
     */
    Verdict of(int[] transactions) {
        Map<Integer, Set<Integer>> proof =
                wholeProof(IntStream.of(transactions).boxed().toList());
        Set<Integer> appended = new TreeSet<>();
        for (int transaction : transactions) {
            for (int key : allKeys(transaction)) {
                int longest = longest(key);
                if (longest != ValueWriters.NONE
                        && shows(longest, transaction)
                        && appended.add(key)) {
                    keys(proof, writers.owner(longest)).add(key);
                }
            }
        }
        return Verdict.invalid(
                "No order of the writes fits what these transactions read.", evidence(proof));
    }

    /** A proof in which all keys of these transactions matter. */
    private Map<Integer, Set<Integer>> wholeProof(List<Integer> transactions) {
        Map<Integer, Set<Integer>> proof = new LinkedHashMap<>();
        transactions.forEach(transaction -> proof.put(transaction, allKeys(transaction)));
        return proof;
    }

    private Set<Integer> allKeys(int transaction) {
        Set<Integer> keys = new TreeSet<>();
        txns.operationsOf(transaction).map(txns::key).forEach(keys::add);
        return keys;
    }

    Verdict of(DependencyCycle found) {
        return of(found, List.of());
    }

    /**
     * The verdict on a cycle.
     *
     * @param more other transactions from which the order of its writes follows
     */
    Verdict of(DependencyCycle found, List<Integer> more) {
        DependencyCycle cycle = shortened(found);
        Map<Integer, String> names = new LinkedHashMap<>();
        String reason = inWords(cycle, names);
        return Verdict.invalid(
                cycle.name() + ": " + reason + "." + laterWriter(cycle),
                evidence(names, List.of(cycle), more));
    }

    /**
     * A sentence after a space if a transaction saw the write of one that had not begun; otherwise
     * empty.
     */
    private String laterWriter(DependencyCycle cycle) {
        for (Step step : shownSteps(cycle)) {
            if (step.why() == Edge.WR && txns.beganAfter(step.from(), step.to())) {
                String order = " T" + number(step.from()) + " began only after T"
                        + number(step.to()) + " had ended.";
                return (cycle.has(Edge.TIME) && cycle.size() == 2 ? "" : order)
                        + txns.initialHint(step.key(), longest(step.key()) != ValueWriters.NONE);
            }
        }
        return "";
    }

    private DependencyCycle shortened(DependencyCycle cycle) {
        return cycle.withoutMiddleWriters(
                        step -> appends(step.from(), step.key()).count() <= 1)
                .fromFirst();
    }

    private IntStream appends(int transaction, int key) {
        return txns.operationsOf(transaction)
                .filter(i -> txns.key(i) == key && txns.kind(i) == Kind.APPEND);
    }

    /**
     * The verdict on a transaction that mixes the writes of two others, shown by one read of each.
     */
    Verdict ofMixture(int writer, int otherWriter, int reader, int readOfOne, int readOfOther) {
        Map<Integer, Set<Integer>> proof = new LinkedHashMap<>();
        for (int transaction : List.of(writer, otherWriter, reader)) {
            keys(proof, transaction).addAll(List.of(txns.key(readOfOne), txns.key(readOfOther)));
        }
        IntFunction<String> name = inOrder(List.of(writer, otherWriter, reader));
        return Verdict.invalid(
                "read skew (G-single): " + name.apply(3) + " " + txns.text(readOfOne) + " from "
                        + name.apply(1) + " and "
                        + (txns.byCondition(readOfOther)
                                ? txns.text(readOfOther)
                                : txns.found(readOfOther))
                        + " from " + name.apply(2) + ", and each of them wrote both "
                        + txns.keyText(readOfOne) + " and "
                        + txns.keyText(readOfOther)
                        + ". Whichever came second, " + name.apply(3)
                        + " saw one of its writes and missed the other.",
                evidence(proof));
    }

    /**
     * The verdict on two writes of one key that fit in neither order, after the deductions that
     * lead there.
     */
    Verdict of(VersionOrderProblem problem, Proof proof, List<Integer> more) {
        Map<Integer, String> names = new LinkedHashMap<>();
        List<DependencyCycle> cycles = new ArrayList<>();
        StringBuilder reason = new StringBuilder();
        for (Order step : proof.steps()) {
            cycles.add(shortened(step.otherwise()));
            reason.append(order(problem, step.earlier(), step.later()))
                    .append("; otherwise ")
                    .append(inWords(cycles.getLast(), names))
                    .append(". ");
        }
        DependencyCycle before = shortened(proof.before());
        DependencyCycle after = shortened(proof.after());
        cycles.addAll(List.of(before, after));
        reason.append(proof.steps().isEmpty() ? "if " : "If ")
                .append(order(problem, proof.left(), proof.right()) + ", " + inWords(before, names))
                .append(". If it came after, " + inWords(after, names) + ".");
        String name = before.name().equals(after.name())
                ? before.name()
                : before.name() + " or " + after.name();
        return Verdict.invalid(name + ": " + reason, evidence(names, cycles, more));
    }

    private String order(VersionOrderProblem problem, int earlier, int later) {
        return txns.text(problem.write(earlier)) + " came before "
                + txns.text(problem.write(later));
    }

    private String inWords(DependencyCycle cycle, Map<Integer, String> names) {
        List<Step> shown = shownSteps(cycle);
        for (Step step : shown) {
            name(step.from(), names);
            if (shown.size() < cycle.size()) {
                name(step.to(), names);
            }
        }
        shown.forEach(step -> witness(step).ifPresent(reader -> name(reader, names)));
        String end = cycle.size() == 2
                ? "; so each has to come before the other"
                : "; so each has to come before the next, and the last before the first";
        return reason(cycle, names) + end;
    }

    /** The steps of a cycle, or of a long one the first ones and the last. */
    private static List<Step> shownSteps(DependencyCycle cycle) {
        List<Step> steps = new ArrayList<>(cycle.steps());
        if (steps.size() > MAX_NAMED_STEPS) {
            steps.subList(MAX_NAMED_STEPS - 1, steps.size() - 1).clear();
        }
        return steps;
    }

    private void name(int transaction, Map<Integer, String> names) {
        names.putIfAbsent(transaction, "T" + numbers.applyAsInt(transaction));
    }

    /**
     * The transaction that read the longest list of a key, if that list shows the step's two
     * appends in order, or only the first.
     */
    private OptionalInt witness(Step step) {
        int longest = step.why() == Edge.WW ? longest(step.key()) : ValueWriters.NONE;
        return longest != ValueWriters.NONE
                        && shows(longest, step.from())
                        && appends(step.from(), step.key()).count() > 0
                        && appends(step.to(), step.key()).count() > 0
                ? OptionalInt.of(writers.owner(longest))
                : OptionalInt.empty();
    }

    private int longest(int key) {
        int[] byKey = longest == null ? VersionChain.longest(txns) : longest;
        longest = byKey;
        return byKey[key];
    }

    private boolean shows(int read, int writer) {
        return IntStream.range(0, txns.length(read))
                .anyMatch(i -> wrote(writer, txns.key(read), txns.item(read, i)));
    }

    private boolean wrote(int writer, int key, int value) {
        int write = writers.of(key, value);
        return write != ValueWriters.NONE && writers.owner(write) == writer;
    }

    private List<Evidence> evidence(
            Map<Integer, String> names, List<DependencyCycle> cycles, List<Integer> more) {
        Map<Integer, Set<Integer>> proof = new LinkedHashMap<>();
        names.keySet().forEach(transaction -> keys(proof, transaction));
        for (DependencyCycle cycle : cycles) {
            for (Step step : cycle.steps()) {
                List<Integer> key = step.why() == Edge.SESSION || step.why() == Edge.TIME
                        ? List.of()
                        : List.of(step.key());
                keys(proof, step.from()).addAll(key);
                keys(proof, step.to()).addAll(key);
                witness(step).ifPresent(reader -> keys(proof, reader).addAll(key));
            }
        }
        more.forEach(transaction -> proof.computeIfAbsent(transaction, this::allKeys));
        return evidence(proof);
    }

    /** The keys that matter of a transaction, which is part of the proof from now on. */
    private static Set<Integer> keys(Map<Integer, Set<Integer>> proof, int transaction) {
        return proof.computeIfAbsent(transaction, _ -> new TreeSet<>());
    }

    /**
     * The evidence of a proof, which maps transactions to the keys that matter. One of unknown
     * outcome also needs a read that saw it.
     */
    private List<Evidence> evidence(Map<Integer, Set<Integer>> proof) {
        for (int transaction : List.copyOf(proof.keySet())) {
            if (txns.outcome(transaction) == Outcome.INFO && writers.committed(transaction)) {
                addReader(transaction, key -> true, proof);
                txns.operationsOf(transaction)
                        .filter(i -> txns.ok(transaction) && !txns.writes(i))
                        .forEach(i -> addReader(transaction, key -> key == txns.key(i), proof));
            }
        }
        List<Evidence> evidence = new ArrayList<>();
        proof.forEach((transaction, keys) -> evidence.add(evidence(transaction, keys)));
        return evidence;
    }

    /** Adds a transaction that read one of some keys from a writer, unless the proof has one. */
    private void addReader(int writer, IntPredicate keys, Map<Integer, Set<Integer>> proof) {
        IntStream.concat(
                        proof.keySet().stream().mapToInt(Integer::intValue),
                        IntStream.range(0, txns.size()))
                .filter(txns::answered)
                .flatMap(reader -> txns.operationsOf(reader))
                .filter(read -> keys.test(txns.key(read)) && saw(read, writer))
                .findFirst()
                .ifPresent(read -> {
                    keys(proof, writer).add(txns.key(read));
                    keys(proof, writers.owner(read)).add(txns.key(read));
                });
    }

    /** Whether an operation read a write of a transaction. */
    private boolean saw(int read, int writer) {
        return switch (txns.kind(read)) {
            case READ, READ_BY_CONDITION ->
                txns.value(read) != Transactions.UNKNOWN
                        && wrote(writer, txns.key(read), txns.value(read));
            case READ_LIST -> shows(read, writer);
            case WRITE, APPEND -> false;
        };
    }

    private String reason(DependencyCycle cycle, Map<Integer, String> names) {
        Step first = cycle.steps().get(0);
        Step last = cycle.steps().get(1);
        if (cycle.size() == 2 && first.why().missed() && last.why() == Edge.WR) {
            return partialRead(last, first, names);
        }
        if (cycle.size() == 2 && first.why() == Edge.WR && last.why().missed()) {
            return partialRead(first, last, names);
        }
        List<String> clauses =
                shownSteps(cycle).stream().map(step -> clause(step, names)).toList();
        int end = clauses.size() - 1;
        int omitted = cycle.size() - shownSteps(cycle).size();
        return String.join(", ", clauses.subList(0, end))
                + (omitted == 0 ? "" : ", so on through " + omitted + " more")
                + ", and " + clauses.get(end);
    }

    /** Words a cycle in which one transaction saw only a part of the writes of the other. */
    private String partialRead(Step seen, Step missed, Map<Integer, String> names) {
        return clause(seen, names)
                + (seen.key() == missed.key()
                        ? " in one read of " + txns.keyName(seen.key())
                                + " and missed it in another"
                        : " but missed its " + write(missed.to(), missed.key(), true));
    }

    private String clause(Step step, Map<Integer, String> names) {
        String from = names.get(step.from());
        String to = names.get(step.to());
        return switch (step.why()) {
            case WW -> overwritten(step, names);
            case WR -> to + " saw " + from + "'s " + write(step.from(), step.key(), false);
            case RW, CONDITION ->
                from + " missed " + to + "'s " + write(step.to(), step.key(), true)
                        + (seenToo(step) ? " in one of its reads" : "");
            case SESSION -> to + " followed " + from + " in the same session";
            case TIME -> from + " had returned before " + to + " was called";
        };
    }

    private String overwritten(Step step, Map<Integer, String> names) {
        String from = names.get(step.from()) + "'s ";
        String to = names.get(step.to()) + "'s ";
        OptionalInt witness = witness(step);
        if (witness.isEmpty()) {
            return to + write(step.to(), step.key(), true) + " came after " + from
                    + write(step.from(), step.key(), false);
        }
        int key = step.key();
        int begin = appends(step.from(), key).map(this::place).min().orElseThrow();
        int second = appends(step.to(), key)
                .filter(append -> place(append) > begin)
                .findFirst()
                .orElse(appends(step.to(), key).max().orElseThrow());
        int first = appends(step.from(), key)
                .filter(append -> place(append) == begin || place(append) < place(second))
                .max()
                .orElseThrow();
        String reader = names.get(witness.getAsInt());
        return place(second) < txns.length(longest(key))
                ? reader + " saw " + to + write(second) + " after " + from + write(first)
                : reader + " read a list that has " + from + write(first) + " but lacks " + to
                        + write(second) + " (which committed and so must be later)";
    }

    /**
     * The place of an item in the longest list that was read; the length of that list if it lacks
     * it.
     */
    private int place(int append) {
        int read = longest(txns.key(append));
        return IntStream.range(0, txns.length(read))
                .filter(i -> txns.item(read, i) == txns.value(append))
                .findFirst()
                .orElse(txns.length(read));
    }

    /** Whether a transaction that missed a write has another read, which shows it. */
    private boolean seenToo(Step missed) {
        return txns.operationsOf(missed.from())
                .filter(i -> txns.key(i) == missed.key())
                .anyMatch(i -> !txns.byCondition(i) && saw(i, missed.to()));
    }

    /** {@code write x=1}: the first or the last one of a key. */
    private String write(int transaction, int key, boolean first) {
        String text = "write of " + txns.keyName(key);
        for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
            if (txns.key(i) == key && txns.writes(i)) {
                text = write(i);
                if (first) {
                    return text;
                }
            }
        }
        return text;
    }

    private String write(int operation) {
        return txns.kind(operation) == Kind.APPEND
                ? "append of " + txns.valueText(operation) + " to " + txns.keyText(operation)
                : txns.text(operation);
    }

    private Evidence evidence(int transaction, Set<Integer> keys) {
        int length = txns.end(transaction) - txns.first(transaction);
        List<String> shownOperations = new ArrayList<>();
        for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
            if (length <= MAX_WHOLE_LENGTH || keys.contains(txns.key(i))) {
                shownOperations.add(txns.text(i));
            }
        }
        String more = shownOperations.size() < length ? ", and more" : "";
        String outcome = switch (txns.outcome(transaction)) {
            case OK -> "";
            case FAIL -> " (aborted)";
            case INFO ->
                txns.ok(transaction)
                        ? " (outcome unknown, but seen; its reads follow from its writes)"
                        : " (outcome unknown, but seen)";
        };
        return new Evidence(
                transaction,
                txns.call(transaction) * SimTime.MILLI,
                "T" + number(transaction) + ", " + txns.client(transaction) + ": "
                        + String.join(", ", shownOperations) + more + outcome);
    }
}
