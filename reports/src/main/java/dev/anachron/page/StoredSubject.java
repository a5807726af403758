package dev.anachron.page;

import dev.anachron.report.Subject;

/**
 * The subject of a scenario's question, as a page stores it.
 *
 * @param name the key of a {@link Subject}
 * @param words the subject in plain words
 */
public record StoredSubject(String name, String words) {
    /** This value is used for a recorded history. */
    public static final StoredSubject NONE = new StoredSubject("", "");

    static StoredSubject of(Subject subject) {
        return new StoredSubject(subject.key(), subject.words());
    }
}
