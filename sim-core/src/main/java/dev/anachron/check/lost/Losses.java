package dev.anachron.check.lost;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Retained;
import dev.anachron.check.Effect;
import dev.anachron.check.Operations;
import dev.anachron.check.Violation;
import dev.anachron.check.Violation.LostWrite;
import dev.anachron.check.Violation.LostWrite.Proof;
import dev.anachron.check.invariant.ProvenLosses;
import dev.anachron.check.observed.FullReplication;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.spi.FinalState;
import dev.anachron.subject.Promise;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The acknowledged writes that are missing in the end, each with its proof. {@code durability},
 * {@code nothing-lost} and the counts of losses all filter this list.
 */
public final class Losses {
    private static final Retained<List<LostWrite>> QUESTION = Losses::find;

    private static final Retained<List<Operation>> WRITES = run -> forGood(run)
            .map(LostWrite::write)
            .sorted(Comparator.comparingInt(Operation::id))
            .toList();

    private static final int NAMED_ITEMS = 5;

    private Losses() {}

    /** The acknowledged writes that were lost for good, in the order of invocation. */
    public static List<Operation> writes(Dossier run) {
        return run.answer(WRITES);
    }

    /** Whether facts or reads show how many writes were lost. */
    public static boolean areKnown(Dossier run) {
        return !areOmitted(run) && (!writes(run).isEmpty() || ProvenLosses.areComplete(run));
    }

    /** Whether the real system keeps writes that its model loses. Then no write counts as lost. */
    private static boolean areOmitted(Dossier run) {
        return run.load().measuring().omits(Promise.DURABILITY);
    }

    private static List<LostWrite> find(Dossier run) {
        if (areOmitted(run)) {
            return List.of();
        }
        if (run.parts().size() > 1 && !IsolationChecker.judges(run.history())) {
            return run.parts().stream()
                    .flatMap(part -> part.answer(QUESTION).stream())
                    .toList();
        }
        List<LostWrite> all = new ArrayList<>(ProvenLosses.of(run));
        BitSet proven = new BitSet();
        all.forEach(loss -> proven.set(loss.write().id()));
        for (LastRead last : LastRead.of(run)) {
            last.lacked()
                    .filter(write -> proven.get(write.id()) || !wasOnlyLate(write, last, run))
                    .forEach(write -> all.add(new LostWrite(write, Proof.LAST_READ, last.read())));
        }
        return List.copyOf(all);
    }

    /**
     * Whether every replica got the write after the read had begun. A final read is the end by
     * definition.
     */
    private static boolean wasOnlyLate(Operation write, LastRead last, Dossier run) {
        if (run.clientsOnly() || last.isCounter() || run.history().isFinal(last.read())) {
            return false;
        }
        long sinceNanos = FullReplication.of(run).sinceNanos(write);
        return sinceNanos != SimTime.NEVER && sinceNanos > last.read().invokedNanos();
    }

    /** The lost writes that will not come back. */
    public static Stream<LostWrite> forGood(Dossier run) {
        return run.answer(QUESTION).stream().filter(loss -> loss.proof() != Proof.LAST_READ);
    }

    /** The writes that a last read lacks, once for each such read. */
    public static Stream<LostWrite> inLastReads(Dossier run) {
        return run.answer(QUESTION).stream().filter(loss -> loss.proof() == Proof.LAST_READ);
    }

    /**
     * The items that a last read lacks, and those that were lost for good, whether or not a read
     * shows it.
     */
    public static Stream<LostWrite> ofItems(Dossier run) {
        Set<Operation> sole = run.byObject().stream()
                .filter(_ -> !writes(run).isEmpty())
                .flatMap(Losses::soleAdditions)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        return Stream.concat(
                        inLastReads(run), forGood(run).filter(loss -> sole.contains(loss.write())))
                .filter(loss -> Operations.addedItem(loss.write().command()) != null);
    }

    /**
     * The additions whose items no other change concerns, so that each item is missing if its
     * addition is lost.
     */
    private static Stream<Operation> soleAdditions(History object) {
        List<Operation> changes =
                object.operations().stream().filter(Operation::mayChange).toList();
        Map<@Nullable Value, Integer> counts = new LinkedHashMap<>();
        changes.forEach(change -> counts.merge(Operations.item(change.command()), 1, Integer::sum));
        Optional<Operation> overwrite = changes.stream()
                .filter(change -> Effect.ifDone(change.command()) != null)
                .max(Comparator.comparingLong(Operation::latestEffectNanos));
        return changes.stream()
                .filter(change ->
                        counts.getOrDefault(Operations.addedItem(change.command()), 0) == 1
                                && (overwrite.isEmpty() || overwrite.get().precedes(change)));
    }

    /**
     * The removals whose items a last read has, unless it only came before the item was gone
     * everywhere.
     */
    public static Stream<Operation> undoneRemovals(LastRead last, Dossier run) {
        return last.undoneRemovals()
                .filter(removal -> !wasOnlyLate(removal, last, run)
                        || isUndoneInTheEnd(removal, run.part(removal)));
    }

    /** Whether a node has the item in the end, and no later insertion accounts for that. */
    private static boolean isUndoneInTheEnd(Operation removal, Dossier part) {
        Command.Remove remove = (Command.Remove) removal.command();
        Command insert = new Command.Insert(remove.key(), remove.item());
        FinalState state = part.trace().aftermath().finalState();
        Stream<Value> values = state != null
                ? state.values(remove.key()).stream()
                : part.timeline().statesAt(SimTime.NEVER).values().stream()
                        .flatMap(node -> node.versions(remove.key()).stream())
                        .flatMap(
                                version -> Stream.ofNullable(WriteOrder.of(part).find(version)))
                        .map(write -> write.what().value());
        return values.anyMatch(value -> SetItems.has(value, remove.item()))
                && part.history().operations().stream()
                        .filter(change -> change.mayChange() && change.command().equals(insert))
                        .allMatch(insertion -> insertion.precedes(removal));
    }

    public static Stream<LostWrite> ofAdditions(Dossier run) {
        return inLastReads(run).filter(loss -> loss.write().command() instanceof Command.Add);
    }

    /** Whether a last read lacks items or additions, although some replica has each of them. */
    public static boolean onlyUnspread(Dossier run) {
        return !run.clientsOnly()
                && Stream.concat(ofItems(run), ofAdditions(run)).findAny().isPresent()
                && writes(run).isEmpty()
                && areKnown(run);
    }

    public static Violation first(Stream<LostWrite> losses) {
        return losses.<Violation>map(loss -> loss).findFirst().orElse(Violation.Plain.NONE);
    }

    /** The beginning of a sentence about lost items: {@code 1, 2 and 3 more are}. */
    static String itemsAre(List<Value> lost) {
        String names =
                lost.stream().limit(NAMED_ITEMS).map(Value::text).collect(Collectors.joining(", "));
        return names
                + (lost.size() > NAMED_ITEMS ? " and " + (lost.size() - NAMED_ITEMS) + " more" : "")
                + (lost.size() == 1 ? " is" : " are");
    }
}
