package dev.anachron.run.queue;

import dev.anachron.base.RandomStream;
import dev.anachron.run.queue.BagStep.Item;
import dev.anachron.run.queue.BagStep.Kind;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * Tracks the contents of unordered queues (bags) for {@link BagSearch}: says whether a step fits,
 * makes it, and undoes it. A step of unknown outcome is only "offered", and takes effect when an
 * answer needs it, so the search never guesses an outcome.
 */
final class Bags {
    /** How a step fits the contents. */
    enum Fit {
        /** If any order explains the remaining answers, one of them begins with this step. */
        SAFE,
        POSSIBLE,
        /** The step fits only if it uses up steps of unknown outcome. */
        COSTLY,
        IMPOSSIBLE
    }

    /** A count in the state. Its random weight makes the state's fingerprint a sum. */
    private final class Count {
        private final long weight = weight(counts++);
        private long value;

        void add(long delta) {
            value += delta;
            fingerprint += weight * delta;
        }
    }

    /**
     * The counts of one item, or of a whole queue. For a queue, {@code takesLeft} counts the empty
     * answers still to come.
     */
    private final class Stock {
        private final Count held = new Count();
        private final Count offered = new Count();
        private final Count putsLeft = new Count();
        private final Count takesLeft = new Count();
    }

    private final List<BagStep> steps;
    private final Stock[] items;
    private final Stock[] queues;

    /** By queue, the items that it holds. */
    private final Map<Stock, Set<Stock>> contents = new HashMap<>();

    /** For each step so far, the actions that undo it. */
    private final Deque<List<Runnable>> undos = new ArrayDeque<>();

    private long counts;
    private long fingerprint;

    Bags(List<BagStep> steps) {
        this.steps = steps;
        this.items = new Stock[steps.size()];
        this.queues = new Stock[steps.size()];
        Map<Item, Stock> byItem = new HashMap<>();
        Map<String, Stock> byQueue = new HashMap<>();
        for (int i = 0; i < items.length; i++) {
            BagStep step = steps.get(i);
            items[i] = byItem.computeIfAbsent(step.item(), _ -> new Stock());
            queues[i] = byQueue.computeIfAbsent(step.item().queue(), _ -> new Stock());
            items[i].putsLeft.add(step.kind().puts() ? 1 : 0);
            items[i].takesLeft.add(step.kind() == Kind.TAKE ? 1 : 0);
            queues[i].takesLeft.add(step.kind() == Kind.EMPTY ? 1 : 0);
        }
    }

    /** The pseudo-random weight of the count or step with this number. */
    private static long weight(long number) {
        return RandomStream.splitMix((number + 1) * 0x9e3779b97f4a7c15L);
    }

    /** A hash of the contents and of the steps made so far. */
    long fingerprint() {
        return fingerprint;
    }

    Fit fit(int step) {
        Stock item = items[step];
        Stock queue = queues[step];
        boolean neverEmptyAgain = queue.takesLeft.value == 0;
        return switch (steps.get(step).kind()) {
            case MAYBE_PUT, MAYBE_TAKE -> Fit.SAFE;
            case PUT -> neverEmptyAgain ? Fit.SAFE : Fit.POSSIBLE;
            case FOREIGN_TAKE ->
                neverEmptyAgain || (item.held.value > 0 && !steps.get(step).takesAll())
                        ? Fit.SAFE
                        : Fit.POSSIBLE;
            case TAKE -> fitOfTake(item);
            case EMPTY ->
                queue.held.value == 0 ? Fit.SAFE : canClear(queue) ? Fit.COSTLY : Fit.IMPOSSIBLE;
        };
    }

    private static Fit fitOfTake(Stock item) {
        long certain = item.held.value + (item.putsLeft.value == 0 ? item.offered.value : 0);
        if (item.takesLeft.value <= certain) {
            return Fit.SAFE;
        }
        return item.held.value > 0
                ? Fit.POSSIBLE
                : item.offered.value > 0 ? Fit.COSTLY : Fit.IMPOSSIBLE;
    }

    /**
     * Whether the dequeues on offer can take all items, and leave enough for the answers to come.
     */
    private boolean canClear(Stock queue) {
        return queue.held.value <= queue.offered.value
                && contents(queue).stream()
                        .allMatch(item ->
                                item.takesLeft.value <= item.putsLeft.value + item.offered.value);
    }

    private Set<Stock> contents(Stock queue) {
        return contents.computeIfAbsent(queue, _ -> new LinkedHashSet<>());
    }

    /** Makes a step that fits. */
    void make(int step) {
        BagStep made = steps.get(step);
        Stock item = items[step];
        Stock queue = queues[step];
        long weight = weight(-2L - step);
        undos.push(new ArrayList<>());
        change(delta -> fingerprint += delta, weight);
        switch (made.kind()) {
            case PUT -> {
                change(item.putsLeft::add, -1);
                hold(queue, item, 1);
            }
            case MAYBE_PUT -> {
                change(item.putsLeft::add, -1);
                change(item.offered::add, 1);
            }
            case TAKE -> {
                change(item.takesLeft::add, -1);
                if (item.held.value > 0) {
                    hold(queue, item, -1);
                } else {
                    change(item.offered::add, -1);
                }
            }
            case EMPTY -> {
                change(queue.takesLeft::add, -1);
                change(queue.offered::add, -queue.held.value);
                List.copyOf(contents(queue))
                        .forEach(stock -> hold(queue, stock, -stock.held.value));
            }
            case MAYBE_TAKE -> change(queue.offered::add, made.takesAll() ? steps.size() : 1);
            case FOREIGN_TAKE ->
                hold(
                        queue,
                        item,
                        -(made.takesAll() ? item.held.value : Math.min(1, item.held.value)));
        }
    }

    private void hold(Stock queue, Stock item, long more) {
        change(
                delta -> {
                    item.held.add(delta);
                    queue.held.add(delta);
                    if (item.held.value > 0) {
                        contents(queue).add(item);
                    } else {
                        contents(queue).remove(item);
                    }
                },
                more);
    }

    private void change(LongConsumer add, long delta) {
        add.accept(delta);
        undos.element().add(() -> add.accept(-delta));
    }

    /** Undoes the last step. */
    void undo() {
        undos.pop().forEach(Runnable::run);
    }
}
