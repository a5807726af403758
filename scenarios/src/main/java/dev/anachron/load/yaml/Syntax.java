package dev.anachron.load.yaml;

import java.util.List;
import java.util.stream.Stream;

/**
 * The form of a value, as far as an editor can check it. Units, limits and names of parties are
 * left to the readers.
 */
public sealed interface Syntax {
    /** Any value. */
    record Any() implements Syntax {}

    /**
     * A single value.
     *
     * @param only whether no other words are possible
     */
    record Single(List<String> words, boolean only) implements Syntax {}

    /** A map with these keys only. */
    record Keys(List<Key> keys) implements Syntax {}

    /** A map whose keys the author chooses. */
    record MapOf(Syntax value) implements Syntax {}

    /** A list. */
    record ListOf(Syntax item) implements Syntax {}

    /** One of several forms. */
    record Either(List<Syntax> forms) implements Syntax {}

    /** A form that contains itself, or that depends on the catalogues. The schema defines it. */
    enum Defined implements Syntax {
        LATENCY,
        PROTOCOL,
        /** The settings of the protocol or system that the same map names. */
        SETTINGS,
        WORKLOAD,
        FAULT,
        EXPECT,
        PUBLISHED,
        VARIANT
    }

    static Syntax any() {
        return new Any();
    }

    static Syntax single() {
        return suggesting(List.of());
    }

    /** A list of single values, or one without brackets. */
    static Syntax words() {
        return oneOrMore(single());
    }

    static Syntax suggesting(List<String> words) {
        return new Single(words, false);
    }

    static Syntax oneOf(List<String> words) {
        return new Single(words, true);
    }

    static Syntax flag() {
        return oneOf(List.of("true", "false"));
    }

    static Syntax keys(List<Key> keys) {
        return new Keys(keys);
    }

    static Syntax keys(List<Key> first, List<Key> more) {
        return keys(Stream.concat(first.stream(), more.stream()).toList());
    }

    static Syntax mapOf(Syntax value) {
        return new MapOf(value);
    }

    static Syntax listOf(Syntax item) {
        return new ListOf(item);
    }

    static Syntax either(Syntax... forms) {
        return new Either(List.of(forms));
    }

    /** A list, or one item without brackets. */
    static Syntax oneOrMore(Syntax item) {
        return either(item, listOf(item));
    }

    /** A list that can be replaced by {@code none}, as can each of its items. */
    static Syntax removable(Syntax item) {
        Syntax none = oneOf(List.of("none"));
        return either(listOf(either(item, none)), none);
    }
}
