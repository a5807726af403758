package dev.anachron.run.queue;

import dev.anachron.run.queue.BagStep.Item;
import dev.anachron.run.queue.BagStep.Kind;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The steps that may have put an item in, and those that took it out, in the order of their calls.
 */
record ItemSteps(List<BagStep> puts, List<BagStep> takes) {
    static final ItemSteps NONE = new ItemSteps(List.of(), List.of());

    static Map<Item, ItemSteps> of(List<BagStep> steps) {
        Map<Item, ItemSteps> items = new LinkedHashMap<>();
        for (BagStep step : steps) {
            if (step.kind().puts() || step.kind() == Kind.TAKE) {
                ItemSteps itemSteps = items.computeIfAbsent(
                        step.item(), _ -> new ItemSteps(new ArrayList<>(), new ArrayList<>()));
                (step.kind().puts() ? itemSteps.puts : itemSteps.takes).add(step);
            }
        }
        return items;
    }

    /** Whether it is known which enqueue a dequeue of this item undid. */
    boolean unique() {
        return puts.size() == 1;
    }

    /** Whether a dequeue of unknown outcome can have taken one. */
    boolean spare() {
        return puts.size() > takes.size();
    }
}
