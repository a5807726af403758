package dev.anachron.workload.cart;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.spi.Requirement;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.workload.Values;
import dev.anachron.workload.Workload;
import dev.anachron.workload.WorkloadKind;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * A shopping cart (Dynamo, section 4.4) into which items are put and from which they are removed.
 * Each item is put in only once, so if one is missing or reappears, the store has caused it. Client
 * 2 puts in 102, 202, 302, …
 */
public final class CartWorkload implements Workload {
    public static final WorkloadKind KIND = new WorkloadKind(
            "cart",
            "Puts items into a shopping cart, takes its own out again, and looks.",
            List.of(
                    Setting.share("reads", "20%", "The share of looks into the cart."),
                    Setting.share(
                                    "removals",
                                    "20%",
                                    "The share of the other operations that take an item out: the oldest that"
                                            + " this client has put in and not yet taken out.")
                            .needing(Requirement.notAll("reads")),
                    Setting.choice(
                                    "values",
                                    "by-client",
                                    List.of("by-client", "groceries"),
                                    "The items: 102, 202, 302 of client 2, or milk, eggs, bread.")
                            .needing(Requirement.notAll("reads")),
                    UNTIL),
            false,
            CartWorkload::new);

    /** The cart's name. */
    public static final String KEY = "cart";

    private static final long ITEM_STRIDE = 100;

    private final double readShare;
    private final double removalShare;
    private final int client;
    private final Deque<Value> ownItems = new ArrayDeque<>();
    private final boolean groceries;
    private final long untilNanos;
    private Values values = new Values();
    private long count;

    private CartWorkload(Settings settings, int client) {
        this.readShare = settings.share("reads");
        this.removalShare = settings.share("removals");
        this.client = client;
        this.groceries = settings.has("values") && settings.choice("values").equals("groceries");
        this.untilNanos = Workload.until(settings);
    }

    @Override
    public Command next(RandomStream random) {
        if (random.chance(readShare)) {
            return new Command.Read(KEY);
        }
        if (random.chance(removalShare) && !ownItems.isEmpty()) {
            return new Command.Remove(KEY, ownItems.remove());
        }
        count++;
        Value item = groceries ? values.nextGrocery() : Value.of(count * ITEM_STRIDE + client);
        ownItems.add(item);
        return new Command.Insert(KEY, item);
    }

    @Override
    public void share(Values shared) {
        values = shared;
    }

    @Override
    public long untilNanos() {
        return untilNanos;
    }

    @Override
    public boolean mayChange(String key) {
        return readShare < 1 && key.equals(KEY);
    }

    @Override
    public List<Class<? extends Command>> changes() {
        return removalShare > 0
                ? List.of(Command.Insert.class, Command.Remove.class)
                : List.of(Command.Insert.class);
    }

    @Override
    public boolean isSequential() {
        return true;
    }
}
