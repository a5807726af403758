package dev.anachron.base.crdt;

import dev.anachron.base.Description;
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
    public record Element(Version id, Version after, Value item, boolean erased) {
        private boolean isSame(Element other) {
            return id.equals(other.id) && erased == other.erased;
        }

        Element asErased() {
            return new Element(id, after, item, true);
        }
    }

    public Rga {
        elements = List.copyOf(elements);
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
        List<Element> more = new ArrayList<>(elements);
        more.addAll(at, added);
        return new Rga(more);
    }

    /** Inserts one element. */
    public Rga with(Version id, Version after, Value item) {
        return with(id, after, List.of(item));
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
        int same = 0;
        while (same < Math.min(elements.size(), other.elements.size())
                && elements.get(same).isSame(other.elements.get(same))) {
            same++;
        }
        List<Element> its = new ArrayList<>(other.elements.subList(same, other.elements.size()));
        its.sort(Comparator.comparing(Element::id));
        return its.isEmpty() ? this : new Rga(RgaMerge.of(elements, its));
    }

    private int indexOf(Version id) {
        for (int i = 0; i < elements.size(); i++) {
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
        return last().equals(Version.NONE) ? listing() : textOrListing();
    }

    private Value textOrListing() {
        StringBuilder letters = new StringBuilder(elements.size());
        for (Element element : elements) {
            if (element.erased) {
                continue;
            }
            if (!(element.item instanceof Value.Text text)) {
                return listing();
            }
            letters.append(text.content());
        }
        return new Value.Text(letters.toString());
    }

    private Value listing() {
        return new Value.Listing(shown().stream().map(Element::item).toList());
    }

    @Override
    public void describe(Description to) {
        for (Element element : elements) {
            to.value(element.item).value(element.id).word("after").value(element.after);
            if (element.erased) {
                to.word("erased");
            }
        }
    }
}
