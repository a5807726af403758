package dev.anachron.library;

import dev.anachron.load.Heading;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds scenarios by words, the best first. A rare word counts more than a common one (inverse
 * document frequency). A word matches the beginning of another, so that "lock" finds "locks" but
 * not "clock".
 */
public final class CatalogueSearch {
    private static final Pattern SEPARATOR = Pattern.compile("[^\\p{L}\\p{N}]+");

    /** The endings in which forms of a word differ. Four letters remain at least. */
    private static final Pattern ENDING = Pattern.compile(
            "(?<=.{4})(ability|able|ations?|ions?|ness|ing|ency|ent|ity|ies|ed|es|ly|y|e)$|(?<=.{2}[^s])s$");

    /**
     * The list is filled up to this length with scenarios that lack a word, or have it only in
     * their story.
     */
    private static final int MIN_RESULTS = 8;

    private static final double IN_NAME = 3;
    private static final double IN_QUESTION_OR_TAGS = 2;
    private static final double IN_STORY = 1;

    /** A weaker match than this share of the best is noise. */
    private static final double LEAST_SHARE = 0.25;

    private record Words(List<String> name, List<String> title, List<String> story) {
        static Words of(Heading heading) {
            return new Words(
                    words(heading.name()),
                    words(heading.question() + " " + String.join(" ", heading.tags())),
                    words(heading.story()));
        }

        double weight(Pattern stem) {
            if (has(name, stem)) {
                return IN_NAME;
            }
            return has(title, stem) ? IN_QUESTION_OR_TAGS : has(story, stem) ? IN_STORY : 0;
        }

        private static boolean has(List<String> words, Pattern stem) {
            return words.stream().anyMatch(word -> stem.matcher(word).lookingAt());
        }
    }

    private record Match(Heading scenario, double score, boolean whole) {}

    private CatalogueSearch() {}

    /** Every scenario with all these words in its name, question and tags, and the best others. */
    public static List<Heading> find(String query, List<Heading> among) {
        List<Pattern> stems =
                words(query).stream().distinct().map(CatalogueSearch::stem).toList();
        if (stems.isEmpty()) {
            return among;
        }
        List<Words> all = among.stream().map(Words::of).toList();
        double[] rarities =
                stems.stream().mapToDouble(stem -> rarity(stem, all)).toArray();
        List<Match> ranked = IntStream.range(0, all.size())
                .mapToObj(i -> match(among.get(i), all.get(i), stems, rarities))
                .filter(match -> match.score > 0)
                .sorted(Comparator.comparingDouble(Match::score).reversed())
                .toList();
        return IntStream.range(0, ranked.size())
                .filter(i -> ranked.get(i).whole
                        || (i < MIN_RESULTS
                                && ranked.get(i).score >= LEAST_SHARE * ranked.getFirst().score))
                .mapToObj(i -> ranked.get(i).scenario)
                .toList();
    }

    /** The words of a query that none of the scenarios has. */
    public static List<String> unmatched(String query, List<Heading> among) {
        List<Words> all = among.stream().map(Words::of).toList();
        return words(query).stream()
                .distinct()
                .filter(word -> all.stream().allMatch(words -> words.weight(stem(word)) == 0))
                .toList();
    }

    /**
     * A pattern for the forms of a word. After its stem, only what may begin another ending is
     * allowed, so "lease" does not find "least".
     */
    private static Pattern stem(String word) {
        String stem = ENDING.matcher(word).replaceFirst("");
        String next = word.equals(stem) || word.equals(stem + "s")
                ? ""
                : "(?=ten|(?![b-df-hj-np-rt-xz]))";
        // A single letter, such as the W of a quorum, would begin too many words.
        return Pattern.compile(word.length() == 1 ? word + "$" : word + "|" + stem + next);
    }

    private static double rarity(Pattern stem, List<Words> all) {
        long scenariosWithIt =
                all.stream().filter(words -> words.weight(stem) > 0).count();
        return StrictMath.log((all.size() + 1.0) / Math.max(1, scenariosWithIt));
    }

    private static Match match(
            Heading scenario, Words words, List<Pattern> stems, double[] rarities) {
        double[] weights = stems.stream().mapToDouble(words::weight).toArray();
        double sum = IntStream.range(0, weights.length)
                .mapToDouble(i -> weights[i] * rarities[i])
                .sum();
        long found =
                IntStream.range(0, weights.length).filter(i -> weights[i] > 0).count();
        return new Match(
                scenario,
                sum * found / weights.length,
                IntStream.range(0, weights.length).allMatch(i -> weights[i] > IN_STORY));
    }

    private static List<String> words(String text) {
        return SEPARATOR
                .splitAsStream(text.toLowerCase(Locale.ROOT))
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
