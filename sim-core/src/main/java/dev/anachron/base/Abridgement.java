package dev.anachron.base;

import java.util.List;

/** Passes on the first and last words of a long description. Of the others it takes only a checksum, which costs far less than a text. */
final class Abridgement implements Description {
    private static final int FIRST_WORDS = 40;
    private static final int LAST_WORDS = 16;

    private final Description to;
    private final int omitted;
    private final Fingerprint checksum = Fingerprint.wordByWord();
    private int words;

    /** @param words as {@link WordCount#own} counts them */
    Abridgement(Description to, int words) {
        this.to = to;
        this.omitted = words - FIRST_WORDS - LAST_WORDS;
    }

    private Description next() {
        int beyond = words++ - FIRST_WORDS;
        if (beyond == omitted) {
            to.value(BriefText.omission(omitted, "words", checksum.hash()));
        }
        return beyond >= 0 && beyond < omitted ? checksum : to;
    }

    @Override
    public Description word(String word) {
        next().word(word);
        return this;
    }

    @Override
    public Description value(long number) {
        next().value(number);
        return this;
    }

    @Override
    public Description value(String text) {
        next().value(text);
        return this;
    }

    @Override
    public Description key(String key) {
        next().key(key);
        return this;
    }

    @Override
    public Description put(String name, long number) {
        next().put(name, number);
        return this;
    }

    @Override
    public Description put(String name, String text) {
        next().put(name, text);
        return this;
    }

    @Override
    public Description put(String name, Version version) {
        next().put(name, version);
        return this;
    }

    @Override
    public Description value(Version version) {
        next().value(version);
        return this;
    }

    @Override
    public Description serial(long number) {
        next().serial(number);
        return this;
    }

    @Override
    public Description assign(String key, long number) {
        next().assign(key, number);
        return this;
    }

    @Override
    public Description assign(String key, Value value) {
        next().assign(key, value);
        return this;
    }

    @Override
    public Description assign(String key, long number, long other) {
        next().assign(key, number, other);
        return this;
    }

    @Override
    public Description operation(NodeId client, long serial) {
        next().operation(client, serial);
        return this;
    }

    @Override
    public Description value(Described other) {
        next().value(other);
        return this;
    }

    @Override
    public Description values(List<Value> items) {
        int from = Math.clamp(FIRST_WORDS - words, 0, items.size());
        int until = Math.clamp(FIRST_WORDS + omitted - words, from, items.size());
        items.subList(0, from).forEach(this::value);
        checksum.values(items.subList(from, until));
        words += until - from;
        items.subList(until, items.size()).forEach(this::value);
        return this;
    }

    @Override
    public Description entry(Version version, Described content) {
        next().entry(version, content);
        return this;
    }

    @Override
    public Description list(List<? extends Described> items) {
        next().list(items);
        return this;
    }

    @Override
    public Description value(NodeId party) {
        next().value(party);
        return this;
    }

    @Override
    public Description instant(long atNanos) {
        next().instant(atNanos);
        return this;
    }

    @Override
    public Description span(long nanos) {
        next().span(nanos);
        return this;
    }
}
