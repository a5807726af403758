package dev.anachron.page;

import dev.anachron.base.Counts;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How the set-up of a variant differs from others, in words.
 *
 * @param phrases each can follow "with": {@code R=1}, {@code read committed}
 */
public record Distinction(List<String> phrases) {

    /** For the only variant, or one in a page of an earlier version. */
    public static final Distinction NONE = new Distinction(List.of());

    private static final int PHRASES_AT_MOST = 4;

    public Distinction {
        phrases = List.copyOf(phrases);
    }

    /** A variant is compared with the first one, and the first one with all others. */
    public static Distinction of(Judged judged, Report report) {
        Judged first = report.variants().get(0);
        if (!first.variant().name().equals(judged.variant().name())) {
            return between(judged, first);
        }
        Map<String, Integer> counts = new LinkedHashMap<>();
        report.variants().stream()
                .skip(1)
                .flatMap(other -> between(judged, other).phrases().stream())
                .forEach(phrase -> counts.merge(phrase, 1, Integer::sum));
        // Of many differences, those that most variants share are what the scenario is about.
        int most = counts.values().stream().max(Comparator.naturalOrder()).orElse(0);
        return new Distinction(counts.entrySet().stream()
                .filter(one -> counts.size() <= PHRASES_AT_MOST || 2 * one.getValue() > most)
                .map(Map.Entry::getKey)
                .toList());
    }

    static Distinction between(Judged own, Judged other) {
        return new Distinction(SetupPhrases.of(own, other));
    }

    /** {@code R=1, W=1}; empty if nothing differs. */
    public String text() {
        int more = phrases.size() - PHRASES_AT_MOST;
        return more > 0
                ? String.join(", ", phrases.subList(0, PHRASES_AT_MOST)) + " and "
                        + Counts.of(more, "more difference")
                : String.join(", ", phrases);
    }

    /** The caption of a card. */
    public String sentence() {
        return "With " + text() + ".";
    }
}
