package dev.anachron.base;

import java.util.List;

/**
 * A hash of an object's description in 64 bits, equal on every machine.
 *
 * <p>Constant words and names count by their hash code, which {@link String} specifies; values
 * count in full. Objects that differ in one value always have different fingerprints; those that
 * differ in more have equal ones only by accident.
 */
public final class Fingerprint implements Description {
    private long state;

    /**
     * Whether nested objects are hashed from their descriptions, ignoring any fingerprint that they
     * have cached.
     */
    private boolean wordByWord;

    /** The fingerprint of an object. */
    public static long of(Described described) {
        return new Fingerprint().take(described);
    }

    /**
     * A fingerprint that is equal for an object and its copy in a trace, which has only the
     * description.
     */
    static Fingerprint wordByWord() {
        Fingerprint words = new Fingerprint();
        words.wordByWord = true;
        return words;
    }

    /** As {@link #of}, but reuses this object. */
    public long take(Described described) {
        described.describe(begin());
        return hash();
    }

    /** Forgets what was described so far. */
    public Description begin() {
        state = 0;
        return this;
    }

    /** The fingerprint of what was described since {@link #begin}. */
    public long hash() {
        return state;
    }

    /** Mixes in a number, which may be another fingerprint. */
    public void mix(long word) {
        state = Digest.round(state, word);
    }

    // Description

    @Override
    public Description word(String word) {
        mix(word.hashCode());
        return this;
    }

    @Override
    public Description value(long number) {
        mix(number);
        return this;
    }

    @Override
    public Description value(String text) {
        mix(Fnv.hash(text));
        return this;
    }

    @Override
    public Description put(String name, long number) {
        mix(number + nameBits(name));
        return this;
    }

    private static long nameBits(String name) {
        return (long) name.hashCode() << 32;
    }

    @Override
    public Description put(String name, String text) {
        mix(Fnv.hash(text) + nameBits(name));
        return this;
    }

    @Override
    public Description put(String name, Version version) {
        mix(word(version) + nameBits(name));
        return this;
    }

    @Override
    public Description value(Version version) {
        mix(word(version));
        return this;
    }

    private static long word(Version version) {
        return Digest.word(version.epoch(), version.position());
    }

    @Override
    public Description value(NodeId party) {
        mix(party.digested);
        return this;
    }

    @Override
    public Description operation(NodeId client, long serial) {
        return value(client).value(serial);
    }

    @Override
    public Description serial(long number) {
        return value(number);
    }

    @Override
    public Description assign(String key, long number) {
        return value(key).value(number);
    }

    /** A long set or list is not put into words first. */
    @Override
    public Description assign(String key, Value value) {
        return Value.items(value).size() > Value.FEW_ITEMS
                ? value(key).value(value)
                : Description.super.assign(key, value);
    }

    @Override
    public Description assign(String key, long number, long other) {
        return value(key).value(number).value(other);
    }

    @Override
    public Description instant(long atNanos) {
        return value(atNanos);
    }

    @Override
    public Description span(long nanos) {
        return value(nanos);
    }

    @Override
    public Description value(Described other) {
        if (wordByWord && other instanceof Value.Text text) {
            mix(text.content().hashCode()); // which a string remembers
        } else if (wordByWord) {
            other.describe(this);
        } else {
            other.mixInto(this);
        }
        return this;
    }

    @Override
    public Description values(List<Value> items) {
        for (int i = 0; i < items.size(); i++) {
            Value item = items.get(i);
            if (item instanceof Value.Int known) {
                mix(known.number());
            } else {
                value(item);
            }
        }
        return this;
    }

    /**
     * Gives the same hash as the default, with a separate call that Java can inline: logs have few
     * kinds of content.
     */
    @Override
    public Description entry(Version version, Described content) {
        value(version);
        if (wordByWord) {
            return value(content);
        }
        content.mixInto(this);
        return this;
    }

    @Override
    public Description list(List<? extends Described> items) {
        mix(items.size());
        for (int i = 0; i < items.size(); i++) {
            if (wordByWord) {
                value(items.get(i));
            } else {
                items.get(i).mixInto(this);
            }
        }
        return this;
    }
}
