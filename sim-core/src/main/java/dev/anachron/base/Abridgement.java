package dev.anachron.base;

import java.util.List;

/**
 * Passes on the first and last words of a long description. Of the others it takes only a checksum,
 * which costs far less than a text.
 */
final class Abridgement implements Description {
    private static final int FIRST_WORDS = 40;
    private static final int LAST_WORDS = 16;

    private final Description target;
    private final int omittedWords;
    private final Fingerprint checksum = Fingerprint.wordByWord();
    private int words;

    /** @param words as {@link WordCount#own} counts them */
    Abridgement(Description target, int words) {
        this.target = target;
        this.omittedWords = words - FIRST_WORDS - LAST_WORDS;
    }

    /**
     * Counts a word and returns its receiver: the checksum in the middle part, otherwise the
     * target.
     */
    private Description nextTarget() {
        int beyond = words++ - FIRST_WORDS;
        if (beyond == omittedWords) {
            target.value(BriefText.omission(omittedWords, "words", checksum.hash()));
        }
        return beyond >= 0 && beyond < omittedWords ? checksum : target;
    }

    @Override
    public Description word(String word) {
        nextTarget().word(word);
        return this;
    }

    @Override
    public Description value(long number) {
        nextTarget().value(number);
        return this;
    }

    @Override
    public Description value(String text) {
        nextTarget().value(text);
        return this;
    }

    @Override
    public Description key(String key) {
        nextTarget().key(key);
        return this;
    }

    @Override
    public Description put(String name, long number) {
        nextTarget().put(name, number);
        return this;
    }

    @Override
    public Description put(String name, String text) {
        nextTarget().put(name, text);
        return this;
    }

    @Override
    public Description put(String name, Version version) {
        nextTarget().put(name, version);
        return this;
    }

    @Override
    public Description value(Version version) {
        nextTarget().value(version);
        return this;
    }

    @Override
    public Description serial(long number) {
        nextTarget().serial(number);
        return this;
    }

    @Override
    public Description assign(String key, long number) {
        nextTarget().assign(key, number);
        return this;
    }

    @Override
    public Description assign(String key, Value value) {
        nextTarget().assign(key, value);
        return this;
    }

    @Override
    public Description assign(String key, long number, long other) {
        nextTarget().assign(key, number, other);
        return this;
    }

    @Override
    public Description operation(NodeId client, long serial) {
        nextTarget().operation(client, serial);
        return this;
    }

    @Override
    public Description value(Described other) {
        nextTarget().value(other);
        return this;
    }

    @Override
    public Description values(List<Value> items) {
        int from = Math.clamp(FIRST_WORDS - words, 0, items.size());
        int until = Math.clamp(FIRST_WORDS + omittedWords - words, from, items.size());
        items.subList(0, from).forEach(this::value);
        checksum.values(items.subList(from, until));
        words += until - from;
        items.subList(until, items.size()).forEach(this::value);
        return this;
    }

    @Override
    public Description entry(Version version, Described content) {
        nextTarget().entry(version, content);
        return this;
    }

    @Override
    public Description list(List<? extends Described> items) {
        nextTarget().list(items);
        return this;
    }

    @Override
    public Description value(NodeId party) {
        nextTarget().value(party);
        return this;
    }

    @Override
    public Description instant(long atNanos) {
        nextTarget().instant(atNanos);
        return this;
    }

    @Override
    public Description span(long nanos) {
        nextTarget().span(nanos);
        return this;
    }
}
