package dev.anachron.check;

import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

/** Turns a name from YAML, JSON, an option or the public API into its subject. */
public final class SubjectNames {
    private SubjectNames() {}

    public static Subject parse(String name) {
        return Promise.named(name)
                .<Subject>map(promise -> promise)
                .or(() -> Measures.named(name))
                .orElseGet(() -> name.isEmpty() ? Subject.NONE : new Subject.Unknown(name));
    }
}
