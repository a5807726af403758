package dev.anachron.protocol.quorum;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The versions that a replica holds of one object: none, one, or several of which none replaces
 * another (Dynamo, section 4.4). Such concurrent versions are siblings. A cell merges with another
 * one, and yields the value that a client reads.
 *
 * @param siblings in the order of their versions
 * @param parts with {@code updates: merge}, the changes of a counter, set or list since it was last
 *     written as a whole; otherwise none
 */
record Cell(List<Sibling> siblings, Parts parts) implements Described {
    static final Cell EMPTY = new Cell(List.of());

    Cell(List<Sibling> siblings) {
        this(siblings, Parts.NONE);
    }

    static Cell of(Value value, Version version, @Nullable VersionVector past) {
        return new Cell(List.of(new Sibling(value, version, past, null)));
    }

    /**
     * The value that a client reads. Sets are merged, as a client of Dynamo merges its carts
     * (section 4.4), so an item that was removed in one version and is in another comes back.
     * Beside other versions, a deleted one has no value.
     */
    Value value() {
        return parts.isEmpty() ? valueOfSiblings() : parts.appliedTo(valueOfSiblings());
    }

    /** The values of all its versions, unmerged, for the label of a message. */
    Value all() {
        return siblings.size() > 1 && parts.isEmpty()
                ? new Value.Siblings(siblings.stream().map(Sibling::value).toList())
                : value();
    }

    /** This cell as a write to the key, which a label shows as {@code x=3}. */
    Command at(String key) {
        return new Command.Write(key, all());
    }

    private Value valueOfSiblings() {
        if (siblings.size() <= 1) {
            return siblings.isEmpty()
                    ? Value.NIL
                    : siblings.getFirst().value(); // nil for a tombstone
        }
        List<Value> values = values();
        if (values.size() <= 1) {
            return values.isEmpty() ? Value.NIL : values.getFirst();
        }
        boolean allAreSets = values.stream().allMatch(Value.Items.class::isInstance);
        return allAreSets
                ? values.stream()
                        .map(Value.Items::of)
                        .reduce(Value.Items::union)
                        .orElseThrow()
                : new Value.Siblings(values);
    }

    /** The value that an update changes: of several numbers, the greatest. */
    Value toChange() {
        Value value = value();
        return value instanceof Value.Siblings
                ? values().stream()
                        .filter(Value.Int.class::isInstance)
                        .max(Comparator.comparingLong(number -> ((Value.Int) number).number()))
                        .orElse(Value.NIL)
                : value;
    }

    private List<Value> values() {
        return siblings.stream()
                .filter(sibling -> !sibling.isTombstone())
                .map(Sibling::value)
                .distinct()
                .toList();
    }

    /** The versions from which {@link #toChange} takes its value. */
    List<Version> changed() {
        if (siblings.size() <= 1) {
            return equals(EMPTY) ? List.of() : List.of(version());
        }
        Value baseValue = toChange();
        boolean isSet = baseValue instanceof Value.Items;
        return siblings.stream()
                .filter(sibling -> isSet || sibling.value().equals(baseValue))
                .limit(isSet ? siblings.size() : 1)
                .map(Sibling::version)
                .toList();
    }

    /** The greatest version in this cell. */
    Version version() {
        if (!parts.isEmpty()) {
            return parts.newest();
        }
        return siblings.isEmpty() ? Version.NONE : siblings.getLast().version();
    }

    /** The versions that a client knows once it has read this cell. */
    VersionVector context() {
        VersionVector context = VersionVector.NONE;
        for (Sibling sibling : siblings) {
            VersionVector past = sibling.past();
            if (past != null) {
                Version dot = sibling.version();
                context = context.merge(past).withRange(dot.position(), dot);
            }
        }
        return context;
    }

    boolean isTombstone() {
        for (Sibling sibling : siblings) {
            if (!sibling.isTombstone()) {
                return false;
            }
        }
        return !siblings.isEmpty() && parts.isEmpty();
    }

    /** Whether it has a version that the other cell neither has nor has replaced. */
    boolean isNewerThan(Cell other) {
        for (Sibling sibling : siblings) {
            if (other.lacks(sibling)) {
                return true;
            }
        }
        return !parts.isEmpty() && other.partsAfterSiblings(parts).addsTo(other.parts);
    }

    /** The given parts, without those that this cell's version of the whole object replaces. */
    private Parts partsAfterSiblings(Parts all) {
        return siblings.isEmpty() ? all : all.after(siblings.getLast());
    }

    private boolean lacks(Sibling sibling) {
        for (Sibling known : siblings) {
            if (known.version().equals(sibling.version())) {
                return false;
            }
        }
        return !replaces(sibling);
    }

    private boolean replaces(Sibling sibling) {
        for (Sibling known : siblings) {
            if (known.replaces(sibling)) {
                return true;
            }
        }
        return false;
    }

    /** The versions of all these cells that no other one replaces. */
    static Cell merged(Collection<Cell> cells) {
        Cell merged = EMPTY;
        for (Cell cell : cells) {
            merged = merged.merge(cell);
        }
        return merged;
    }

    /** The versions of both cells that no other one replaces. */
    Cell merge(Cell other) {
        if (parts.isEmpty() && other.parts.isEmpty()) {
            return mergeSiblings(other);
        }
        Cell whole = new Cell(siblings).mergeSiblings(new Cell(other.siblings));
        return new Cell(whole.siblings, whole.partsAfterSiblings(parts.merge(other.parts)));
    }

    private Cell mergeSiblings(Cell other) {
        if (!other.isNewerThan(this)) {
            return this;
        }
        // Most writes replace the only version, and need no new cell.
        if (other.siblings.size() == 1
                && (siblings.isEmpty()
                        || (siblings.size() == 1 && other.replaces(siblings.getFirst())))) {
            return other;
        }
        List<Sibling> merged = new ArrayList<>();
        for (Sibling mine : siblings) {
            if (!other.replaces(mine)) {
                merged.add(mine);
            }
        }
        for (Sibling theirs : other.siblings) {
            if (lacks(theirs)) {
                merged.add(theirs);
            }
        }
        merged.sort(Comparator.comparing(Sibling::version));
        return new Cell(List.copyOf(merged));
    }

    /** A lie of a dishonest replica: these versions, one of them with another value. */
    Cell forged(RandomStream random) {
        if (siblings.isEmpty()) {
            return Cell.of(Value.NIL.forged(random), Version.NONE, null);
        }
        List<Sibling> lie = new ArrayList<>(siblings);
        Sibling last = lie.removeLast();
        lie.add(new Sibling(
                last.value().forged(random), last.version(), last.past(), last.origin()));
        return new Cell(List.copyOf(lie));
    }

    @Override
    public void describe(Description to) {
        if (siblings.isEmpty() || !parts.isEmpty()) {
            to.value(value()).word("from").value(version());
            return;
        }
        for (int i = 0; i < siblings.size(); i++) {
            Sibling sibling = siblings.get(i);
            if (i > 0) {
                to.word("|");
            }
            if (siblings.size() > 1 && sibling.origin() != null) {
                // The past of a blind write has gaps for all its siblings, and its Put shows it.
                to.value(sibling.value()).word("from").value(sibling.version());
            } else if (i > 0) {
                to.value(sibling);
            } else {
                sibling.describe(to);
            }
        }
    }
}
