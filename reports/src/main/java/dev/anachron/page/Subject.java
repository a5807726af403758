package dev.anachron.page;

import dev.anachron.report.Known;

/**
 * The subject of a scenario's question, as a page stores it.
 *
 * @param name the key of a measure or promise
 * @param words the subject in plain words
 */
public record Subject(String name, String words) {
    /** A recorded history has no subject. */
    public static final Subject NONE = new Subject("", "");

    static Subject of(dev.anachron.report.Subject subject) {
        return new Subject(subject.key(), subject.words());
    }

    boolean isOutcome() {
        return dev.anachron.report.Subject.named(name).is(Known.OUTCOME);
    }
}
