package dev.anachron.store;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * Reads from a byte array the numbers and texts that {@link Bytes} wrote, and the descriptions that
 * {@link Tokens} wrote, and advances past each.
 */
final class Cursor {
    final Words words;
    private byte[] array = {};
    int at;
    int end;

    Cursor(Words words) {
        this.words = words;
    }

    /** Reads these bytes from now on. */
    void over(byte[] bytes, int length) {
        array = bytes;
        at = 0;
        end = length;
    }

    int oneByte() {
        return array[at++];
    }

    long natural() {
        long number = array[at++];
        if (number >= 0) {
            return number;
        }
        number &= 0x7f;
        int shift = 7;
        byte next = array[at++];
        while (next < 0) {
            number |= (next & 0x7fL) << shift;
            shift += 7;
            next = array[at++];
        }
        return number | (long) next << shift;
    }

    long signed() {
        long folded = natural();
        return folded >>> 1 ^ -(folded & 1);
    }

    Version version() {
        long epoch = signed();
        return new Version(epoch, signed());
    }

    String text() {
        int number = (int) natural() - 1;
        if (number != Words.NONE) {
            return words.word(number);
        }
        int length = (int) natural();
        at += length;
        return new String(array, at - length, length, StandardCharsets.UTF_8);
    }

    NodeId party() {
        int number = (int) natural() - 1;
        if (number != Words.NONE) {
            return words.party(number);
        }
        at--;
        return new NodeId(text());
    }

    <T> List<T> many(Supplier<T> readItem) {
        List<T> items = new ArrayList<>();
        for (long left = signed(); left > 0; left--) {
            items.add(readItem.get());
        }
        return Collections.unmodifiableList(items);
    }

    /** Reads a length, and then that many bytes. */
    byte[] measured() {
        int length = (int) natural();
        at += length;
        return Arrays.copyOfRange(array, at - length, at);
    }

    /** The counterpart of {@link Tokens#write}. */
    Described described() {
        return switch (oneByte()) {
            case Tokens.A_VALUE -> new CommandDecoder(this).value();
            case Tokens.A_COMMAND -> new CommandDecoder(this).command(oneByte());
            case Tokens.OWN_COPY -> Fact.Served.OWN_COPY;
            case Tokens.UNDER_LEASE -> new Fact.Served.UnderLease(described());
            default -> recorded("");
        };
    }

    /** The counterpart of {@link Tokens#record}. */
    Recorded recorded(String type) {
        int flags = oneByte();
        if ((flags & Tokens.ORDER) != 0) {
            return new Recorded.Order(type, flags, this);
        }
        return (flags & Tokens.MEMBERS) != 0
                ? new Recorded.Members(type, flags, this)
                : new Recorded(type, flags, this);
    }
}
