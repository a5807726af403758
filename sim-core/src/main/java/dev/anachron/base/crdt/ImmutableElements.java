package dev.anachron.base.crdt;

import dev.anachron.base.Fingerprint;
import dev.anachron.base.Value;
import dev.anachron.base.crdt.Rga.Element;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The elements of an {@link Rga}, in blocks that a changed copy shares up to its first change.
 * Clients append, so the thousands of states of a run differ only near their ends, and a block's
 * text and hash are computed only once.
 */
final class ImmutableElements extends AbstractList<Element> implements RandomAccess {
    private static final int BLOCK = 64;
    private static final ImmutableElements NONE = new ImmutableElements(List.of(), List.of());

    private final List<Block> blocks;

    /** Fewer than a block, so that equal sequences have equal blocks. */
    private final List<Element> tail;

    private @Nullable Value value;

    /** @param letters null unless all its items are texts */
    private record Block(List<Element> elements, @Nullable String letters, long fingerprint) {}

    private ImmutableElements(List<Block> blocks, List<Element> tail) {
        this.blocks = blocks;
        this.tail = tail;
    }

    static ImmutableElements of(List<Element> elements) {
        return elements instanceof ImmutableElements same ? same : NONE.replacing(0, elements);
    }

    /** A copy with other elements from this place on. */
    ImmutableElements replacing(int from, List<Element> end) {
        List<Block> full = new ArrayList<>(blocks.subList(0, from / BLOCK));
        List<Element> remaining = new ArrayList<>(subList(full.size() * BLOCK, from));
        remaining.addAll(end);
        int at = 0;
        for (; at + BLOCK <= remaining.size(); at += BLOCK) {
            List<Element> mine = List.copyOf(remaining.subList(at, at + BLOCK));
            long fingerprint = Fingerprint.of(to -> mine.forEach(element -> element.describe(to)));
            full.add(new Block(mine, letters(mine), fingerprint));
        }
        return new ImmutableElements(full, List.copyOf(remaining.subList(at, remaining.size())));
    }

    private static @Nullable String letters(List<Element> elements) {
        StringBuilder letters = new StringBuilder(elements.size());
        for (Element element : elements) {
            if (element.erased()) {
                continue;
            }
            if (!(element.item() instanceof Value.Text text)) {
                return null;
            }
            letters.append(text.content());
        }
        return letters.toString();
    }

    /**
     * The items that are not erased: a text if there are some and all are texts, otherwise a list.
     */
    Value value() {
        Value known = value;
        if (known == null) {
            String text = text();
            known = text == null || text.isEmpty()
                    ? new Value.Listing(stream()
                            .filter(element -> !element.erased())
                            .map(Element::item)
                            .toList())
                    : new Value.Text(text);
            value = known;
        }
        return known;
    }

    private @Nullable String text() {
        StringBuilder text = new StringBuilder(size());
        for (Block block : blocks) {
            if (block.letters == null) {
                return null;
            }
            text.append(block.letters);
        }
        String end = letters(tail);
        return end == null ? null : text.append(end).toString();
    }

    void mixInto(Fingerprint to) {
        blocks.forEach(block -> to.mix(block.fingerprint));
        tail.forEach(element -> element.describe(to));
    }

    /** The number of equal elements with which both begin. */
    @SuppressWarnings("ReferenceEquality") // replicas share their elements, and states their blocks
    int inCommon(ImmutableElements other) {
        int block = 0;
        while (block < Math.min(blocks.size(), other.blocks.size())
                && blocks.get(block) == other.blocks.get(block)) {
            block++;
        }
        int same = block * BLOCK;
        for (int most = Math.min(size(), other.size()); same < most; same++) {
            Element mine = get(same);
            Element counterpart = other.get(same);
            if (mine != counterpart && !mine.equals(counterpart)) {
                break;
            }
        }
        return same;
    }

    @Override
    public void forEach(Consumer<? super Element> action) {
        for (Block block : blocks) {
            for (int i = 0; i < BLOCK; i++) {
                action.accept(block.elements.get(i));
            }
        }
        tail.forEach(action);
    }

    @Override
    public Element get(int index) {
        int block = index / BLOCK;
        return block < blocks.size()
                ? blocks.get(block).elements.get(index % BLOCK)
                : tail.get(index - blocks.size() * BLOCK);
    }

    @Override
    public int size() {
        return blocks.size() * BLOCK + tail.size();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ImmutableElements immutable
                ? hasElementsOf(immutable)
                : super.equals(other);
    }

    private boolean hasElementsOf(ImmutableElements other) {
        return size() == other.size() && inCommon(other) == size();
    }

    @Override
    @SuppressWarnings("RedundantOverride") // equal lists have the hash that every list has
    public int hashCode() {
        return super.hashCode();
    }
}
