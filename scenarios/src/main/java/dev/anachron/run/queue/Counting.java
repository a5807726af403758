package dev.anachron.run.queue;

import dev.anachron.base.Counts;
import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.history.OperationWords;
import dev.anachron.run.queue.BagStep.Item;
import dev.anachron.run.queue.BagStep.Kind;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds violations of one unordered queue (a bag) by counting, without a search. If every item is
 * put in once, the bag is linearizable exactly if no item comes out too early or twice, and each
 * empty answer overlaps a moment at which the bag may have been empty.
 */
final class Counting {
    private final List<BagStep> steps;
    private final Map<Item, ItemSteps> items;
    private final OperationWords words;

    /**
     * An item is in the bag after the answer to its enqueue, until the call of its dequeue.
     *
     * @param spare whether a dequeue of unknown outcome can end it sooner
     */
    private record Stay(BagStep put, List<BagStep> take, boolean spare) {
        long from() {
            return put.answered() + 1;
        }

        long until() {
            return take.isEmpty() ? SimTime.NEVER : take.getFirst().called();
        }
    }

    /**
     * How full the bag is: items that are certainly there, and spare items (see {@link Stay}) minus
     * the dequeues of unknown outcome.
     */
    private record Fill(long certain, long spare) {
        Fill plus(Fill other) {
            return new Fill(certain + other.certain, spare + other.spare);
        }
    }

    Counting(List<BagStep> steps, OperationWords words) {
        this.steps = steps;
        this.items = ItemSteps.of(steps);
        this.words = words;
    }

    /** Whether the bag is linearizable if {@link #inRealTime} finds nothing. */
    boolean isComplete() {
        return items.values().stream().allMatch(ItemSteps::unique);
    }

    /** An item that came out more often than it was put in, which no order explains. */
    Optional<Verdict> inAnyOrder() {
        return items.values().stream()
                .filter(item -> item.takes().size() > item.puts().size())
                .findFirst()
                .map(item -> tooOften(item.takes(), item.puts(), ""));
    }

    Optional<Verdict> inRealTime() {
        return inAnyOrder().or(this::tooEarly).or(this::neverEmpty);
    }

    private Optional<Verdict> tooEarly() {
        for (ItemSteps item : items.values()) {
            List<BagStep> takes = byAnswer(item.takes().stream());
            for (int i = 0; i < takes.size(); i++) {
                if (takes.get(i).answered() < item.puts().get(i).called()) {
                    return Optional.of(tooOften(
                            takes.subList(0, i + 1), item.puts().subList(0, i), " by then"));
                }
            }
        }
        return Optional.empty();
    }

    private Verdict tooOften(List<BagStep> takes, List<BagStep> puts, String when) {
        BagStep last = takes.getLast();
        return Breach.of(
                words.text(last.operation()) + ", but "
                        + (puts.isEmpty()
                                ? "no client had put " + last.item().value().text() + " in" + when
                                : "it came out " + Counts.of(takes.size(), "time")
                                        + ", and had been put in only "
                                        + (puts.size() == 1 ? "once" : puts.size() + " times")
                                        + when)
                        + ".",
                last,
                Stream.concat(puts.stream(), takes.stream()),
                words);
    }

    private Optional<Verdict> neverEmpty() {
        List<Stay> stays = stays();
        NavigableMap<Long, Fill> changes = new TreeMap<>();
        for (Stay stay : stays) {
            changes.merge(stay.from(), stay.spare ? new Fill(0, 1) : new Fill(1, 0), Fill::plus);
            changes.merge(stay.until(), stay.spare ? new Fill(0, -1) : new Fill(-1, 0), Fill::plus);
        }
        stepsOf(Kind.MAYBE_TAKE)
                .forEach(take -> changes.merge(
                        take.called(),
                        new Fill(0, take.takesAll() ? -stays.size() : -1),
                        Fill::plus));
        // The moments from which the bag may be empty, until the next change.
        NavigableSet<Long> empty = new TreeSet<>();
        changes.put(Long.MIN_VALUE, new Fill(0, 0));
        Fill fill = new Fill(0, 0);
        for (Map.Entry<Long, Fill> change : changes.entrySet()) {
            fill = fill.plus(change.getValue());
            if (fill.certain == 0 && fill.spare <= 0) {
                empty.add(change.getKey());
            }
        }
        Map<Integer, BagStep> lastPuts = putsByTake();
        for (BagStep answer : stepsOf(Kind.EMPTY).toList()) {
            // A drain ends after its items were put in.
            List<BagStep> drained = answer.after().stream()
                    .flatMap(id -> Stream.ofNullable(lastPuts.get(id)))
                    .filter(put -> answer.takesAll() && put.called() > answer.called())
                    .toList();
            long from = drained.stream().mapToLong(BagStep::called).max().orElse(answer.called());
            if (empty.subSet(changes.floorKey(from), true, answer.answered(), true)
                    .isEmpty()) {
                return Optional.of(wrongEmptyAnswer(answer, from, stays));
            }
        }
        return Optional.empty();
    }

    /** By the number of a dequeue, the only enqueue of its item. */
    private Map<Integer, BagStep> putsByTake() {
        Map<Integer, BagStep> puts = new HashMap<>();
        items.values().stream()
                .filter(ItemSteps::unique)
                .forEach(item -> item.takes()
                        .forEach(take -> puts.put(take.id(), item.puts().getFirst())));
        return puts;
    }

    private List<Stay> stays() {
        List<Stay> stays = new ArrayList<>();
        for (ItemSteps item : items.values()) {
            List<BagStep> puts =
                    byAnswer(item.puts().stream().filter(put -> put.kind() == Kind.PUT));
            for (int i = 0; i < puts.size(); i++) {
                List<BagStep> take =
                        i < item.takes().size() ? List.of(item.takes().get(i)) : List.of();
                stays.add(new Stay(puts.get(i), take, item.spare()));
            }
        }
        stays.removeIf(stay -> stay.from() >= stay.until());
        return stays;
    }

    private Verdict wrongEmptyAnswer(BagStep answer, long from, List<Stay> stays) {
        List<BagStep> unknown = stepsOf(Kind.MAYBE_TAKE)
                .filter(take -> take.called() <= answer.answered())
                .toList();
        List<Stay> during = stays.stream()
                .filter(stay -> stay.from() <= answer.answered() && stay.until() > from)
                .toList();
        Optional<Stay> throughout = during.stream()
                .filter(stay -> stay.from() <= from && stay.until() > answer.answered())
                .filter(stay -> !stay.spare || unknown.isEmpty())
                .findFirst();
        List<BagStep> excuses = throughout.isPresent() ? List.of() : unknown;
        String reason = throughout
                .map(stay -> stay.put.item().value().text() + " was in the queue all that time.")
                .orElse("at every moment of that call, some item was in the queue"
                        + (unknown.isEmpty()
                                ? "."
                                : ", whatever the dequeues of unknown outcome took."));
        Stream<BagStep> proof = throughout.map(List::of).orElse(during).stream()
                .flatMap(stay -> Stream.concat(Stream.of(stay.put), stay.take.stream()));
        return Breach.of(
                words.text(answer.operation()) + ", but " + reason,
                answer,
                Stream.concat(proof, excuses.stream()),
                words);
    }

    private Stream<BagStep> stepsOf(Kind kind) {
        return steps.stream().filter(step -> step.kind() == kind);
    }

    private static List<BagStep> byAnswer(Stream<BagStep> some) {
        return some.sorted(Comparator.comparingLong(BagStep::answered)).toList();
    }
}
