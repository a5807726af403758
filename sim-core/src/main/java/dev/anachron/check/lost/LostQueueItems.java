package dev.anachron.check.lost;

import dev.anachron.base.Command;
import dev.anachron.base.Counts;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import dev.anachron.history.Outcome;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Finds lost items of queues that were emptied at the end: every item that was certainly put in
 * must have come out.
 */
final class LostQueueItems {
    /** The history of all equal items. */
    private static final class Item {
        private final List<Operation> in = new ArrayList<>();
        private final List<Operation> out = new ArrayList<>();
    }

    private record Name(String queue, Value item) {}

    private LostQueueItems() {}

    static Verdict judge(
            History history, Predicate<Operation> drained, Predicate<Operation> doubtful) {
        Map<Name, Item> items = new LinkedHashMap<>();
        long unknownDequeues = 0;
        for (Operation operation : history.operations()) {
            String queue = operation.command().key();
            if (operation.command() instanceof Command.Enqueue enqueue) {
                items.computeIfAbsent(new Name(queue, enqueue.item()), item -> new Item())
                        .in
                        .add(operation);
            } else if (operation.ok() && !Value.isEmpty(operation.value())) {
                items.computeIfAbsent(new Name(queue, operation.value()), item -> new Item())
                        .out
                        .add(operation);
            } else if (operation.outcome() == Outcome.INFO) {
                unknownDequeues++;
            }
        }
        return verdict(items, unknownDequeues, drained, doubtful, history.words());
    }

    private static Verdict verdict(
            Map<Name, Item> items,
            long unknownDequeues,
            Predicate<Operation> drained,
            Predicate<Operation> doubtful,
            OperationWords words) {
        List<Name> lost = new ArrayList<>();
        long duplicates = 0;
        long certainLosses = 0;
        long kept = 0;
        for (Map.Entry<Name, Item> entry : items.entrySet()) {
            Item item = entry.getValue();
            if (item.in.isEmpty()) {
                Operation out = item.out.getFirst();
                return Verdict.invalid(
                        entry.getKey().item().text() + " came out, but had never been put in.",
                        List.of(Evidence.of(out, words.text(out))));
            }
            long acknowledged =
                    item.in.stream().filter(in -> in.ok() && drained.test(in)).count();
            for (long missing = acknowledged - item.out.size(); missing > 0; missing--) {
                lost.add(entry.getKey());
                certainLosses += item.in.stream().anyMatch(doubtful) ? 0 : 1;
            }
            kept += Math.min(acknowledged, item.out.size());
            duplicates += Math.max(0, item.out.size() - item.in.size());
        }
        String duplicateNote = duplicates == 0
                ? ""
                : " " + Counts.of(duplicates, "dequeue")
                        + " returned an item more often than it was put in.";
        if (lost.isEmpty()) {
            return kept == 0
                    ? Verdict.untested("Nothing was put in before the queue was emptied.")
                    : Verdict.valid("Nothing is lost: "
                            + (kept == 1 ? "the only item" : "all " + kept + " items")
                            + " that had been acknowledged came out." + duplicateNote);
        }
        String named = Losses.itemsAre(lost.stream().map(Name::item).toList());
        if (certainLosses <= unknownDequeues) {
            return Verdict.unknown(named + " missing, but the outcome of "
                    + Counts.of(unknownDequeues, "attempt")
                    + " to take something out is not known.");
        }
        Operation in = Objects.requireNonNull(items.get(lost.getFirst())).in.getFirst();
        return Verdict.invalid(
                named + " lost: acknowledged, but never taken out." + duplicateNote,
                List.of(Evidence.of(in, words.text(in))));
    }
}
