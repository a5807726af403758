package dev.anachron.search.shrink;

import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;

import java.util.List;

/**
 * One item of a candidate's {@code faults}, as it is written. Each change returns a copy, which
 * equals the original if the fault lacks the changed part.
 */
record WrittenFault(Tree tree) {
    private static final String MOMENT = "at";
    private static final String EVENT = "event";
    private static final String DELAY = "after";
    private static final String OCCURRENCE = "nth";

    /** The two events that a fault can wait for. */
    enum Trigger {
        START("when"),
        END("until");

        private final String key;

        Trigger(String key) {
            this.key = key;
        }
    }

    /** Which occurrence of its event starts the fault: 3 for the third, and 1 by default. */
    int startingOccurrence() {
        String written = keysOf(Trigger.START).text(OCCURRENCE);
        return written.matches("\\d{1,9}") ? Integer.parseInt(written) : 1;
    }

    WrittenFault startingOneOccurrenceSooner() {
        Tree sooner = new Scalar(tree.place(), Integer.toString(startingOccurrence() - 1));
        return with(Trigger.START, keysOf(Trigger.START).with(OCCURRENCE, sooner));
    }

    /** The fault without the moment from which it waits. */
    WrittenFault withoutMoment() {
        return withoutKey(MOMENT);
    }

    WrittenFault without(Trigger trigger) {
        return withoutKey(trigger.key);
    }

    /** The fault with a trigger that acts as soon as its event occurs. */
    WrittenFault withoutDelay(Trigger trigger) {
        return withoutKey(trigger, DELAY);
    }

    /** The fault with a trigger that acts at the first occurrence of its event. */
    WrittenFault atFirstOccurrence(Trigger trigger) {
        return withoutKey(trigger, OCCURRENCE);
    }

    /** The fault with {@code when: vote} in place of <code>when: { event: vote }</code>. */
    WrittenFault inShortForm(Trigger trigger) {
        Mapping keys = keysOf(trigger);
        return Tree.keysOf(keys).equals(List.of(EVENT))
                ? with(trigger, keys.entries().getFirst().value())
                : this;
    }

    private WrittenFault withoutKey(String key) {
        return keys().value(key) == null ? this : new WrittenFault(keys().without(key));
    }

    private WrittenFault withoutKey(Trigger trigger, String key) {
        Mapping keys = keysOf(trigger);
        return keys.value(key) == null ? this : with(trigger, keys.without(key));
    }

    private WrittenFault with(Trigger trigger, Tree value) {
        return new WrittenFault(keys().with(trigger.key, value));
    }

    private Mapping keysOf(Trigger trigger) {
        return keys().section(trigger.key);
    }

    private Mapping keys() {
        return Tree.mappingOf(tree, tree.place());
    }
}
