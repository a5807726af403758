package dev.anachron.base.crdt;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Fingerprint;
import dev.anachron.base.Value;
import dev.anachron.base.Version;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A replicated growable array: a text or another sequence that several people edit (Roh and others,
 * "Replicated abstract data types: building blocks for collaborative applications", 2011; RR-7506,
 * section 3.5). A new element names the one before it, not a position, since positions change when
 * others edit.
 *
 * @param elements in order, including erased ones, since new elements may still name them
 */
public record Rga(List<Element> elements) implements Crdt<Rga> {
    public static final Rga EMPTY = new Rga(List.of());

    /**
     * An element.
     *
     * @param id greater than the ids of all elements that its replica knew
     * @param after the element after which it was inserted; {@link Version#NONE} for the beginning
     */
    public record Element(Version id, Version after, Value item, boolean erased)
            implements Described {
        @Override
        public void describe(Description to) {
            to.value(item).value(id).word("after").value(after);
            if (erased) {
                to.word("erased");
            }
        }

        Element asErased() {
            return new Element(id, after, item, true);
        }
    }

    public Rga {
        elements = ImmutableElements.of(elements);
    }

    private ImmutableElements blocks() {
        return ImmutableElements.of(elements);
    }

    /** The elements of an appended item: the characters of a text, or the item itself. */
    public static List<Value> elementsOf(Value item) {
        return item instanceof Value.Text text
                ? text.content()
                        .codePoints()
                        .<Value>mapToObj(c -> new Value.Text(new String(Character.toChars(c))))
                        .toList()
                : List.of(item);
    }

    /**
     * Inserts elements one after the other, with consecutive ids. If several were inserted after
     * the same element, the latest comes first, with all that follow it. So the text of one person
     * stays together. As an operation, it must be applied after the insertion of {@code after}.
     */
    public Rga with(Version first, Version after, List<Value> items) {
        int at = indexOf(after) + 1;
        while (at < elements.size() && elements.get(at).id.compareTo(first) > 0) {
            at++;
        }
        List<Element> added = new ArrayList<>();
        Version before = after;
        for (Value item : items) {
            Version id = new Version(first.epoch(), first.position() + added.size());
            added.add(new Element(id, before, item, false));
            before = id;
        }
        added.addAll(elements.subList(at, elements.size()));
        return new Rga(blocks().replacing(at, added));
    }

    /** Erases elements. As an operation, it must be applied after their insertion. */
    public Rga without(Collection<Version> ids) {
        Set<Version> erased = new LinkedHashSet<>(ids);
        return new Rga(elements.stream()
                .map(e -> erased.contains(e.id) ? e.asErased() : e)
                .toList());
    }

    /** Merges two sequences by inserting the other one's elements in the order of their ids. */
    @Override
    public Rga merge(Rga other) {
        int commonPrefix = blocks().inCommon(other.blocks());
        List<Element> incoming =
                new ArrayList<>(other.elements.subList(commonPrefix, other.elements.size()));
        if (incoming.isEmpty()) {
            return this;
        }
        incoming.sort(Comparator.comparing(Element::id));
        int from = firstNamed(incoming, commonPrefix);
        // The other's blocks, so that replicas come to share them.
        return new Rga(other.blocks()
                .replacing(from, RgaMerge.of(elements.subList(from, elements.size()), incoming)));
    }

    /**
     * The lowest index below {@code before} that the incoming elements name as a predecessor. Their
     * insertion changes nothing in front of it.
     */
    private int firstNamed(List<Element> others, int before) {
        Set<Version> named = new LinkedHashSet<>();
        others.forEach(element -> named.add(element.after));
        others.forEach(element -> named.remove(element.id));
        int at = before;
        while (at > 0 && !named.isEmpty()) {
            named.remove(elements.get(--at).id);
        }
        return at;
    }

    private int indexOf(Version id) {
        for (int i = elements.size() - 1; i >= 0; i--) {
            if (elements.get(i).id.equals(id)) {
                return i;
            }
        }
        return -1;
    }

    /** The elements that are not erased. */
    public List<Element> shown() {
        return elements.stream().filter(element -> !element.erased).toList();
    }

    /** The last element that is not erased, after which a client's next one is inserted. */
    public Version last() {
        for (int i = elements.size() - 1; i >= 0; i--) {
            if (!elements.get(i).erased) {
                return elements.get(i).id;
            }
        }
        return Version.NONE;
    }

    /** A text if its elements are texts, otherwise a list. */
    @Override
    public Value value() {
        return blocks().value();
    }

    @Override
    public void describe(Description to) {
        elements.forEach(element -> element.describe(to));
    }

    @Override
    public void mixInto(Fingerprint to) {
        blocks().mixInto(to);
    }
}
