package dev.anachron.page;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.register.ReadsOfRegisters;
import dev.anachron.report.Findings;
import dev.anachron.report.search.SearchOutcome;

/**
 * A status label in the page, such as "✓ met". It has a symbol, so that its meaning does not depend
 * on colour alone.
 *
 * @param style {@code good}, {@code bad} or {@code open}
 * @param glyph the shape
 * @param word the word
 */
public record Badge(String style, String glyph, String word) {
    static Badge good(String word) {
        return new Badge("good", "✓", word);
    }

    static Badge bad(String word) {
        return new Badge("bad", "✕", word);
    }

    static Badge open(String word) {
        return new Badge("open", "?", word);
    }

    public static Badge of(Status status) {
        String word = Findings.word(status);
        return switch (status) {
            case VALID -> good(word);
            case UNKNOWN -> open(word);
            case INVALID -> bad(word);
        };
    }

    static Badge of(SearchOutcome outcome) {
        return outcome == SearchOutcome.UNDECIDED
                ? open("undecided")
                : met(outcome == SearchOutcome.MET);
    }

    static Badge met(boolean met) {
        return met ? good("met") : bad("not met");
    }

    static Badge of(Verdict verdict) {
        if (ReadsOfRegisters.notJudged(verdict)) {
            return open("not judged");
        }
        return verdict.status() == Status.VALID && !verdict.tested()
                ? open("holds, untested")
                : of(verdict.status());
    }
}
