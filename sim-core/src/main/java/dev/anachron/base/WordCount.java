package dev.anachron.base;

import java.util.List;

/**
 * Counts the words of a description without building its text, so that {@link BriefText} knows what
 * to shorten. A nested object or a list is one word.
 */
final class WordCount implements Description {
    private final boolean searchesNested;
    private int words;
    private boolean hasLongPart;

    private WordCount(boolean searchesNested) {
        this.searchesNested = searchesNested;
    }

    /** The number of words of the description itself, without those inside nested objects. */
    static int own(Described described) {
        WordCount count = new WordCount(false);
        described.describe(count);
        return count.words;
    }

    /**
     * Whether the description has, at any depth, an object or a list that {@link BriefText}
     * shortens.
     */
    static boolean hasLongPart(Described described) {
        WordCount count = new WordCount(true);
        count.search(described);
        return count.hasLongPart;
    }

    private void search(Described part) {
        if (!(part instanceof Value.Int || part instanceof Value.Text)) {
            int outer = words;
            words = 0;
            part.describe(this);
            hasLongPart |= words > BriefText.WORDS_AT_MOST;
            words = outer;
        }
    }

    private Description nested(Described part) {
        if (searchesNested && !hasLongPart && words <= BriefText.WORDS_AT_MOST) {
            search(part);
        }
        return countWord();
    }

    private Description countWord() {
        words++;
        return this;
    }

    @Override
    public Description word(String word) {
        return countWord();
    }

    @Override
    public Description value(long number) {
        return countWord();
    }

    @Override
    public Description value(String text) {
        return countWord();
    }

    @Override
    public Description put(String name, long number) {
        return countWord();
    }

    @Override
    public Description put(String name, String text) {
        return countWord();
    }

    @Override
    public Description put(String name, Version version) {
        return countWord();
    }

    @Override
    public Description value(Version version) {
        return countWord();
    }

    @Override
    public Description serial(long number) {
        return countWord();
    }

    @Override
    public Description assign(String key, long number) {
        return countWord();
    }

    @Override
    public Description assign(String key, Value value) {
        return nested(value);
    }

    @Override
    public Description assign(String key, long number, long other) {
        return countWord();
    }

    @Override
    public Description operation(NodeId client, long serial) {
        return countWord();
    }

    @Override
    public Description value(Described other) {
        return nested(other);
    }

    @Override
    public Description values(List<Value> items) {
        if (searchesNested && items.size() <= BriefText.WORDS_AT_MOST) {
            return Description.super.values(items);
        }
        words += items.size();
        return this;
    }

    @Override
    public Description entry(Version version, Described content) {
        return nested(content);
    }

    @Override
    public Description list(List<? extends Described> items) {
        hasLongPart |= items.size() > BriefText.ITEMS_AT_MOST;
        for (int i = 0; searchesNested && !hasLongPart && i < items.size(); i++) {
            search(items.get(i));
        }
        return countWord();
    }

    @Override
    public Description instant(long atNanos) {
        return countWord();
    }

    @Override
    public Description span(long nanos) {
        return countWord();
    }
}
