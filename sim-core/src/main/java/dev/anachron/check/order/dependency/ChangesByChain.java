package dev.anachron.check.order.dependency;

import dev.anachron.check.IntList;

import java.util.ArrayList;
import java.util.List;

/**
 * An index of the changes of each object, by <i>chain</i>: the operations of one connection, in
 * order. A <i>slot</i> is a pair of an object and a chain that changes it. The slots of one object
 * have consecutive numbers.
 */
public final class ChangesByChain {

    private final int[] firstOfObject;
    private final int[] chain;
    private final int[][] changes;
    /** By slot, the places of its changes in their chain. */
    private final int[][] places;

    /** By slot, how many of its changes the last lookup found. */
    private final int[] hint;
    /**
     * By slot, the place that the last lookup returned and the place of the next change. Lookups
     * between the two return the same place.
     */
    private final int[] since;

    private final int[] until;

    private record Slot(int chain, IntList changes, IntList places) {}

    /**
     * Finds the slots.
     *
     * @param object by operation, the number of its object
     * @param isChange by operation, whether it modifies its object
     */
    ChangesByChain(int[][] chains, int[] object, boolean[] isChange, int objects) {
        List<List<Slot>> byObject = new ArrayList<>();
        while (byObject.size() < objects) {
            byObject.add(new ArrayList<>());
        }
        for (int number = 0; number < chains.length; number++) {
            for (int at = 0; at < chains[number].length; at++) {
                int operation = chains[number][at];
                if (isChange[operation]) {
                    List<Slot> slots = byObject.get(object[operation]);
                    if (slots.isEmpty() || slots.getLast().chain != number) {
                        slots.add(new Slot(number, new IntList(), new IntList()));
                    }
                    slots.getLast().changes.add(operation);
                    slots.getLast().places.add(at + 1);
                }
            }
        }
        List<Slot> all = new ArrayList<>();
        this.firstOfObject = new int[objects + 1];
        for (int i = 0; i < objects; i++) {
            all.addAll(byObject.get(i));
            firstOfObject[i + 1] = all.size();
        }
        this.chain = all.stream().mapToInt(Slot::chain).toArray();
        this.changes = all.stream().map(slot -> slot.changes.toArray()).toArray(int[][]::new);
        this.places = all.stream().map(slot -> slot.places.toArray()).toArray(int[][]::new);
        this.hint = new int[all.size()];
        this.since = new int[all.size()];
        this.until = new int[all.size()];
    }

    /** The first slot of an object. */
    public int begin(int object) {
        return firstOfObject[object];
    }

    public int end(int object) {
        return firstOfObject[object + 1];
    }

    public int slots() {
        return changes.length;
    }

    public int chain(int slot) {
        return chain[slot];
    }

    /** The changes of a slot, in order. */
    public int[] changes(int slot) {
        return changes[slot];
    }

    /**
     * The last change of a slot up to a place in the chain; {@link Source#NONE} if there is
     * none. This is fast if the place grows from call to call.
     */
    public int lastUpTo(int slot, int place) {
        return placeUpTo(slot, place) == 0 ? Source.NONE : changes[slot][hint[slot] - 1];
    }

    /** The place in the chain of the change that {@link #lastUpTo} gives; 0 if there is none. */
    public int placeUpTo(int slot, int place) {
        if (place < since[slot] || place >= until[slot]) {
            seek(slot, place);
        }
        return since[slot];
    }

    private void seek(int slot, int place) {
        int[] ofSlot = places[slot];
        int at = hint[slot];
        while (at < ofSlot.length && ofSlot[at] <= place) {
            at++;
        }
        while (at > 0 && ofSlot[at - 1] > place) {
            at--;
        }
        hint[slot] = at;
        since[slot] = at == 0 ? 0 : ofSlot[at - 1];
        until[slot] = at == ofSlot.length ? Integer.MAX_VALUE : ofSlot[at];
    }
}
