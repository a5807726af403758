package dev.anachron.library;

import dev.anachron.load.Heading;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Finds scenarios by words. Each word must begin a word of the scenario, so that "lock" does not find "clock". */
public final class CatalogueSearch {
    private static final Pattern SEPARATOR = Pattern.compile("[^\\p{L}\\p{N}]+");

    private CatalogueSearch() {}

    /** The scenarios with all these words in name, question and tags. If there are none, stories count, too. */
    public static List<Heading> find(String query, List<Heading> among) {
        List<Heading> found = find(query, among, CatalogueSearch::title);
        return found.isEmpty() ? find(query, among, one -> title(one) + " " + one.story()) : found;
    }

    private static List<Heading> find(
            String query, List<Heading> among, Function<Heading, String> text) {
        List<String> wanted = words(query);
        return among.stream()
                .filter(one -> hasAll(words(text.apply(one)), wanted))
                .toList();
    }

    private static boolean hasAll(List<String> words, List<String> wanted) {
        return wanted.stream()
                .allMatch(start -> words.stream().anyMatch(word -> word.startsWith(start)));
    }

    private static String title(Heading scenario) {
        return scenario.name() + " " + scenario.question() + " "
                + String.join(" ", scenario.tags());
    }

    private static List<String> words(String text) {
        return SEPARATOR.splitAsStream(text.toLowerCase(Locale.ROOT)).toList();
    }
}
