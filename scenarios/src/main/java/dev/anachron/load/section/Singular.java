package dev.anachron.load.section;

import java.util.List;

/** Forms the singular of a regular English plural. For other nouns the author gives both forms. */
final class Singular {
    /** The words before these hold the counted noun, as in "changes of leader". */
    private static final List<String> AFTER_NOUN = List.of(
            "about", "after", "at", "before", "between", "by", "during", "for", "from", "in", "of",
            "on", "per", "that", "to", "which", "with", "without");

    private Singular() {}

    static String of(String plural) {
        String[] words = plural.split(" ", -1);
        int noun = -1;
        for (int i = 0; i < words.length && (noun < 0 || !AFTER_NOUN.contains(words[i])); i++) {
            noun = words[i].matches(".+[^isu'’]s") ? i : noun;
        }
        if (noun >= 0) {
            words[noun] = ofWord(words[noun]);
        }
        return String.join(" ", words);
    }

    private static String ofWord(String plural) {
        if (plural.matches("..+ies")) {
            return plural.substring(0, plural.length() - 3) + "y";
        }
        // "Searches" and "breaches" lose two letters, and "caches" loses one.
        boolean twoLetters = plural.matches(".*(?:ss|sh|x|[^a]ch|[eo]ach)es");
        return plural.substring(0, plural.length() - (twoLetters ? 2 : 1));
    }
}
