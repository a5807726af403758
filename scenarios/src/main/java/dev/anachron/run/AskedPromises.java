package dev.anachron.run;

import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

import java.util.List;

/** The promises by which a user wants a recorded history to be judged. */
public sealed interface AskedPromises {

    /** All promises that fit the history's objects. */
    record All() implements AskedPromises {}

    /** Only these promises, in the user's order. */
    record Only(List<Promise> promises) implements AskedPromises {}

    static AskedPromises all() {
        return new All();
    }

    static AskedPromises only(Promise... promises) {
        return new Only(List.of(promises));
    }

    /** Whether the user has named this promise. */
    default boolean names(Subject promise) {
        return this instanceof Only(List<Promise> promises) && promises.contains(promise);
    }

    /** @param fits whether the promise fits the history's objects */
    default boolean includes(Promise promise, boolean fits) {
        return this instanceof All ? fits : names(promise);
    }
}
