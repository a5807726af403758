package dev.anachron.check.order.dependency;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.IntList;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Maps the answer of a read to the changes that it saw, for a list, a text or a set that only
 * grows. If no element was put there twice, a read tells which changes it saw. A read of a list or
 * a text also tells their order (Kingsbury and Alvaro, "Elle: inferring isolation anomalies from
 * experimental observations", VLDB 2020, section 3).
 */
public final class SeenElements {
    private final ObjectKind kind;
    private final Map<Value, Integer> byItem = new LinkedHashMap<>();
    private final NavigableMap<String, Integer> byText = new TreeMap<>();
    private int longestText;
    private boolean addedTwice;
    private @Nullable Boolean splitsUniquely;

    SeenElements(ObjectKind kind) {
        this.kind = kind;
    }

    /**
     * The operations on a text, with the list of its appended parts as the answer of each read that
     * tells them.
     */
    public static List<Operation> withSplitReads(List<Operation> operations, ObjectKind kind) {
        SeenElements parts = new SeenElements(kind);
        IntStream.range(0, operations.size())
                .filter(place -> operations.get(place).mayChange())
                .forEach(place -> parts.add(place, operations.get(place).command()));
        List<Operation> split = new ArrayList<>(operations);
        split.replaceAll(read -> {
            int[] shown =
                    read.isRead() && parts.areToldByReads() ? parts.shown(read.value()) : null;
            return shown == null
                    ? read
                    : read.part(
                            read.command(),
                            read.outcome(),
                            new Value.Listing(Arrays.stream(shown)
                                    .mapToObj(place -> ((Command.Append)
                                                    operations.get(place).command())
                                            .item())
                                    .toList()));
        });
        return split;
    }

    /** Adds the element of a change that may have happened. */
    void add(int index, Command command) {
        Value item = kind.grows() ? Operations.addedItem(command) : null;
        addedTwice |= item != null && byItem.putIfAbsent(item, index) != null;
        if (item instanceof Value.Text text) {
            byText.putIfAbsent(text.content(), index);
            longestText = Math.max(longestText, text.content().length());
        }
    }

    /** Whether a read tells which changes it saw. */
    boolean areToldByReads() {
        return kind.hasItems()
                && kind.grows()
                && !addedTwice
                && (!(kind instanceof ObjectKind.Text) || splitsUniquely());
    }

    /** Why reads of the object do not tell which changes they saw, as a sentence. */
    String silence(String key) {
        if (kind instanceof ObjectKind.Counter) {
            return "A read of " + key
                    + " returns a sum, which does not tell whose additions it contains.";
        }
        if (addedTwice) {
            return "The same element was added to " + key
                    + " twice, so reads of it do not tell which changes they saw.";
        }
        return kind instanceof ObjectKind.Text
                ? "One text appended to " + key
                        + " begins with another one, so reads of it can be split in several ways."
                : key + " does not only grow, so reads of it do not tell which changes they saw.";
    }

    /**
     * Whether no appended text is the beginning of another one, so that a text can be split in only
     * one way.
     */
    private boolean splitsUniquely() {
        if (splitsUniquely == null) {
            String before = null;
            boolean all = true;
            for (String text : byText.keySet()) {
                all &= !text.isEmpty() && (before == null || !text.startsWith(before));
                before = text;
            }
            splitsUniquely = all;
        }
        return splitsUniquely;
    }

    /**
     * The changes that a read shows, in the order of its answer; null if no changes produce this
     * answer.
     */
    int @Nullable [] shown(Value answer) {
        if (Value.isEmpty(answer)) {
            return new int[0];
        }
        if (kind instanceof ObjectKind.ItemList && answer instanceof Value.Listing listing) {
            return changesOfItems(listing.values());
        }
        if (kind instanceof ObjectKind.ItemSet && answer instanceof Value.Items items) {
            return changesOfItems(items.items());
        }
        return kind instanceof ObjectKind.Text && answer instanceof Value.Text text
                ? changesOfText(text.content())
                : null;
    }

    private int @Nullable [] changesOfItems(List<Value> items) {
        IntList changes = new IntList();
        for (Value item : items) {
            Integer change = byItem.get(item);
            if (change == null) {
                return null;
            }
            changes.add(change);
        }
        return withoutRepeats(changes);
    }

    private int @Nullable [] changesOfText(String text) {
        IntList changes = new IntList();
        int at = 0;
        while (at < text.length()) {
            Map.Entry<String, Integer> first = byText.floorEntry(
                    text.substring(at, Math.min(text.length(), at + longestText)));
            if (first == null || !text.startsWith(first.getKey(), at)) {
                return null;
            }
            changes.add(first.getValue());
            at += first.getKey().length();
        }
        return withoutRepeats(changes);
    }

    /** The changes; null if one is shown twice, because each element was put there once. */
    private int @Nullable [] withoutRepeats(IntList changes) {
        int[] all = changes.toArray();
        long different = Arrays.stream(all).distinct().count();
        return different == all.length ? all : null;
    }
}
