package dev.anachron.run.queue;

import dev.anachron.base.NodeId;
import dev.anachron.run.queue.BagStep.Item;
import dev.anachron.run.queue.BagStep.Kind;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The operations on unordered queues as one client session sees them, for checking causal and PRAM
 * consistency. Only its own answers count: a dequeue of another session may take any item. So the
 * items that the session never takes are all alike to it.
 *
 * @param fitProves whether the model holds for this session if an order exists
 * @param noneProves whether the model is violated if none exists
 */
record View(List<BagStep> steps, boolean fitProves, boolean noneProves) {
    /** @param causal whether every dequeue comes after the enqueue of its item */
    static View of(NodeId session, List<BagStep> all, boolean causal) {
        Map<Item, ItemSteps> items = ItemSteps.of(all);
        Map<Item, ItemSteps> own = ItemSteps.of(all.stream()
                .filter(step -> step.kind().puts() || step.operation().client().equals(session))
                .toList());
        List<BagStep> steps = new ArrayList<>();
        for (BagStep step : all) {
            ItemSteps item = items.getOrDefault(step.item(), ItemSteps.NONE);
            List<Integer> after = new ArrayList<>(step.after());
            Kind kind = step.kind();
            if (causal && item.unique() && kind == Kind.TAKE) {
                after.add(item.puts().getFirst().id());
            } else if (causal && item.unique() && !item.spare() && kind == Kind.MAYBE_PUT) {
                kind = Kind.PUT;
            }
            boolean answers = kind == Kind.TAKE || kind == Kind.EMPTY;
            boolean foreign = answers && !step.operation().client().equals(session);
            boolean wanted = !foreign
                    && !own.getOrDefault(step.item(), ItemSteps.NONE).takes().isEmpty();
            steps.add(step.as(
                    foreign ? Kind.FOREIGN_TAKE : kind,
                    wanted ? step.item() : step.item().none(),
                    after));
        }
        return new View(
                steps,
                !causal
                        || items.values().stream()
                                .allMatch(item -> item.unique() || item.takes().isEmpty()),
                // The search lets no other session take an item that this one takes, even a spare
                // one.
                own.values().stream().allMatch(item -> item.takes().isEmpty() || !item.spare()));
    }
}
