package dev.anachron.page;

import dev.anachron.report.Subjects;

/**
 * The subject of a scenario's question, as a page stores it.
 *
 * @param name the name of a measure or a promise, or one of the constants of {@link Subjects}
 * @param words the subject in plain words
 */
public record Subject(String name, String words) {
    /** This value is used for a recorded history. */
    public static final Subject NONE = new Subject("", "");

    static Subject named(String name) {
        return new Subject(name, Subjects.words(name));
    }
}
