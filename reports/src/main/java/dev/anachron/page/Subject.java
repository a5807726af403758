package dev.anachron.page;

import dev.anachron.report.Judged;
import dev.anachron.report.Phrases;
import dev.anachron.report.Report;
import dev.anachron.report.Subjects;

/**
 * The subject of a scenario's question. Every variant has a mark for it.
 *
 * @param name the name of a measure or a promise; {@link Subjects#PROMISES} if variants break different
 *     ones
 * @param words the subject in plain words
 */
public record Subject(String name, String words) {
    /** For a page of an earlier version. */
    public static final Subject NONE = new Subject("", "");

    public static Subject named(String name) {
        return new Subject(name, Phrases.words(name));
    }

    public static Subject of(Report report) {
        return named(report.summary().subject());
    }

    Subject in(Judged judged) {
        return named(Subjects.in(judged, name));
    }
}
