package dev.anachron.check.order.verdict;

import dev.anachron.base.Command;
import dev.anachron.base.Counts;
import dev.anachron.base.Value;
import dev.anachron.check.Effect;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.dependency.Source;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Helpers that the checkers of order share: they select the reads that constrain an order, find a
 * read of a value that was never written, and word the verdict if no violation was found.
 */
public final class ConstrainingReads {
    private ConstrainingReads() {}

    /** The operations that are known to have seen one particular change, or the initial state. */
    public static int[] binding(Dependencies deps) {
        return deps.select(deps::binds);
    }

    /** The operations whose answers name all changes that they saw, be it none, one or several. */
    public static int[] telling(Dependencies deps) {
        return deps.select(i -> deps.binds(i) || deps.shows(i));
    }

    /**
     * The operations of one client that are known to have seen one particular change, or the
     * initial state.
     */
    public static int[] binding(Dependencies deps, int client) {
        return deps.clientOrder().select(client, deps::binds);
    }

    /** {@code 1 read}, {@code 2 reads}. */
    public static String count(int[] reads) {
        return Counts.of(reads.length, "read");
    }

    /**
     * Finds the breach that every model forbids: a read of a value that was never written. Null if
     * there is none.
     */
    public static @Nullable Verdict thinAir(Dependencies deps) {
        for (int i = 0; i < deps.size(); i++) {
            if (deps.source(i) == Source.THIN_AIR) {
                return neverWritten(deps, i);
            }
        }
        return null;
    }

    /** The verdict on a read of a value that was never written. */
    private static Verdict neverWritten(Dependencies deps, int read) {
        Operation operation = deps.operation(read);
        Value expected = Effect.expected(operation);
        List<Evidence> evidence = new ArrayList<>(List.of(Witness.evidence(deps, read)));
        for (int i = 0; i < deps.size() && !operation.ok(); i++) {
            if (deps.saw(i, read)) {
                evidence.add(Witness.evidence(deps, i));
            }
        }
        return Verdict.invalid(
                deps.history().words().text(operation) + ", but "
                        + repeated(operation, deps.history())
                                .orElse((expected == null ? operation.value() : expected).text()
                                        + " was never written to "
                                        + operation.command().key())
                        + ".",
                evidence);
    }

    /** An item that a list has more often than it was appended. */
    private static Optional<String> repeated(Operation read, History history) {
        Map<Value, Integer> shown = new LinkedHashMap<>();
        Map<Value, Integer> appended = new LinkedHashMap<>();
        Value.items(read.value()).forEach(item -> shown.merge(item, 1, Integer::sum));
        for (Operation operation : history.operations()) {
            if (operation.command() instanceof Command.Append append
                    && append.key().equals(read.command().key())) {
                appended.merge(append.item(), 1, Integer::sum);
            }
        }
        return appended.entrySet().stream()
                .filter(entry -> shown.getOrDefault(entry.getKey(), 0) > entry.getValue())
                .findFirst()
                .map(entry -> entry.getKey().text() + " was appended "
                        + (entry.getValue() == 1 ? "once" : entry.getValue() + " times")
                        + ", and is there " + shown.get(entry.getKey()) + " times");
    }

    /**
     * The verdict if no breach was found.
     *
     * @param doubt why the verdict is not certain, as a sentence; null if it is
     * @param tested whether the history could have shown a breach
     */
    public static Verdict kept(@Nullable String doubt, boolean tested, String reason) {
        if (doubt != null) {
            return Verdict.unknown("No breach was found, but not everything is known: " + doubt);
        }
        return tested ? Verdict.valid(reason) : Verdict.untested("Nothing to judge: " + reason);
    }

    /**
     * The verdict if no breach was found of a model under which a client must see what it has heard
     * of.
     *
     * @param tested whether the {@linkplain #telling reads} could have shown a breach
     * @param sentenceEnd the rest of the sentence that begins with their number
     */
    public static Verdict allFit(Dependencies deps, Predicate<int[]> tested, String sentenceEnd) {
        int[] reads = telling(deps);
        String doubt = deps.knowledge().doubt();
        return tested.test(reads)
                ? kept(doubt, true, count(reads) + " " + sentenceEnd)
                : kept(doubt, false, "no client read anything of which it had heard before.");
    }
}
