package dev.anachron.load.yaml;

import dev.anachron.text.SourcePosition;

import java.util.List;

/**
 * A problem as data, so that better advice can replace its message once the whole file is known.
 */
public sealed interface Mistake {
    /** A key that its map does not have. */
    record UnknownKey(Tree.Entry entry, List<String> possible) implements Mistake {}

    /** A word that is not possible in its place, and the text that reports it. */
    record WrongWord(SourcePosition place, String word, String text) implements Mistake {}

    /** A required key that is not there. */
    record MissingKey(String key) implements Mistake {}

    /** A list, a map or a single value in a place for another one of these. */
    record WrongShape(Tree value, String expected) implements Mistake {}
}
