package dev.anachron.page;

import dev.anachron.subject.Subject;
import dev.anachron.subject.Subject.Overall;

/**
 * The subject of a scenario's question, as a page stores it.
 *
 * @param name the key of a measure or promise
 * @param words the subject in plain words
 */
public record SubjectView(String name, String words) {
    /** A recorded history has no subject. */
    public static final SubjectView NONE = new SubjectView("", "");

    static SubjectView of(Subject subject) {
        return new SubjectView(subject.key(), subject.label());
    }

    boolean isOutcome() {
        return name.equals(Overall.OUTCOME.key());
    }
}
