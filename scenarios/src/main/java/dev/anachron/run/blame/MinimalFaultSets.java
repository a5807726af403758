package dev.anachron.run.blame;

import dev.anachron.run.blame.Counterfactual.Answer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the smallest sets of faults that are enough for a violation. A set holds indexes of faults,
 * as {@link Disturbed} numbers them.
 *
 * <p>The smallest sets that are enough for the violation, and the smallest sets without which it
 * does not happen, determine each other: a set that has one fault of each of the former prevents
 * the violation. So the search prevents all known causes and looks for another one among the
 * remaining faults, until there is none (Reiter, "A theory of diagnosis from first principles",
 * 1987).
 */
final class MinimalFaultSets {
    private static final int SETS_AT_MOST = 8;

    private final int size;
    private final Function<BitSet, Answer> run;
    private final Map<BitSet, Answer> answers = new LinkedHashMap<>();

    /** The minimal sets that cause the violation, in the order of their faults. */
    final List<BitSet> enough = new ArrayList<>();

    /** Whether the search has shown that no other such set exists. */
    final boolean complete;

    /**
     * Searches.
     *
     * @param run repeats the run with some of the faults; it is called in parallel
     */
    MinimalFaultSets(int size, Function<BitSet, Answer> run, long runsAtMost) {
        this.size = size;
        this.run = run;
        askAtFirst();
        @Nullable BitSet unexplained = all();
        while (unexplained != null
                && enough.size() < SETS_AT_MOST
                && (enough.isEmpty() || answers.size() < runsAtMost)) {
            enough.add(smallest(unexplained));
            unexplained = unexplained();
        }
        enough.sort(MinimalFaultSets::compare);
        this.complete = unexplained == null && !answers.containsValue(Answer.UNDECIDED);
    }

    /** Makes the runs that are always needed: one without any fault, and one without each. */
    private void askAtFirst() {
        answers.put(all(), Answer.BROKEN);
        List<BitSet> questions = Stream.concat(
                        Stream.of(new BitSet()),
                        all().stream().mapToObj(fault -> without(all(), fault)))
                .distinct()
                .filter(set -> !answers.containsKey(set))
                .toList();
        List<Answer> found = questions.parallelStream().map(run).toList();
        for (int i = 0; i < questions.size(); i++) {
            answers.put(questions.get(i), found.get(i));
        }
    }

    int runs() {
        return answers.size() - 1;
    }

    /** Whether the promise still breaks without these faults, with another kind of proof. */
    boolean breaksOtherwiseWithout(BitSet faults) {
        return answers.get(rest(faults)) == Answer.OTHERWISE;
    }

    /** A subset of these faults that is enough, and from which no fault can be removed. */
    private BitSet smallest(BitSet some) {
        if (happens(new BitSet())) {
            return new BitSet();
        }
        // Often the violation needs exactly the faults without each of which it does not happen.
        BitSet necessary = new BitSet();
        some.stream().filter(fault -> !happens(without(some, fault))).forEach(necessary::set);
        if (happens(necessary)) {
            return necessary;
        }
        BitSet smallest = (BitSet) some.clone();
        for (int fault = some.nextSetBit(0); fault >= 0; fault = some.nextSetBit(fault + 1)) {
            BitSet fewer = without(smallest, fault);
            if (!necessary.get(fault) && happens(fewer)) {
                smallest = fewer;
            }
        }
        return smallest;
    }

    /** Faults that cause the violation although every known cause is prevented; null for none. */
    private @Nullable BitSet unexplained() {
        return preventing().stream()
                .map(this::rest)
                .filter(this::happens)
                .findFirst()
                .orElse(null);
    }

    /** The smallest sets that have a fault in common with each sufficient set. */
    List<BitSet> preventing() {
        List<BitSet> preventing = List.of(new BitSet());
        for (BitSet cause : enough) {
            List<BitSet> longer = new ArrayList<>();
            for (BitSet set : preventing) {
                if (set.intersects(cause)) {
                    longer.add(set);
                } else {
                    cause.stream().mapToObj(fault -> with(set, fault)).forEach(longer::add);
                }
            }
            preventing = longer.stream()
                    .distinct()
                    .filter(set ->
                            longer.stream().noneMatch(o -> !o.equals(set) && contains(set, o)))
                    .toList();
        }
        return preventing;
    }

    /**
     * For a violation that also happens without any fault: each single fault whose removal from the
     * full set makes the promise hold.
     */
    List<BitSet> prevented() {
        return all().stream()
                .mapToObj(fault -> with(new BitSet(), fault))
                .filter(fault -> answers.get(rest(fault)) == Answer.KEPT)
                .toList();
    }

    private boolean happens(BitSet faults) {
        Answer known = answers.get(faults);
        if (known == null) {
            known = run.apply(faults);
            answers.put(faults, known);
        }
        return known == Answer.BROKEN;
    }

    private BitSet all() {
        BitSet all = new BitSet();
        all.set(0, size);
        return all;
    }

    private BitSet rest(BitSet taken) {
        BitSet rest = all();
        rest.andNot(taken);
        return rest;
    }

    /** By the first fault that only one of them has. No set includes another. */
    private static int compare(BitSet first, BitSet other) {
        BitSet different = (BitSet) first.clone();
        different.xor(other);
        return different.isEmpty() ? 0 : first.get(different.nextSetBit(0)) ? -1 : 1;
    }

    private static BitSet without(BitSet set, int fault) {
        BitSet fewer = (BitSet) set.clone();
        fewer.clear(fault);
        return fewer;
    }

    private static BitSet with(BitSet set, int fault) {
        BitSet more = (BitSet) set.clone();
        more.set(fault);
        return more;
    }

    private static boolean contains(BitSet set, BitSet other) {
        BitSet missing = (BitSet) other.clone();
        missing.andNot(set);
        return missing.isEmpty();
    }
}
