package dev.anachron.check.why;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;

/** A step on the way to a read that found nothing where a value had been. */
public sealed interface Emptying extends Claim {
    /** The operation of which the step tells. */
    Operation told();

    @Override
    default int operation() {
        return told().id();
    }

    @Override
    default long atNanos() {
        return told().returnedNanos();
    }

    /**
     * An older write took effect after a newer one.
     *
     * @param newer the write that it replaced, which its client had begun later
     */
    record Belated(Operation told, Operation newer) implements Emptying {
        @Override
        public String text(Words words) {
            return told.client() + "'s " + told.command().text() + " had been on its way since "
                    + SimTime.moment(told.invokedNanos()) + ", and replaced " + newer.client()
                    + "'s " + newer.command().text() + ", which had begun later, at "
                    + SimTime.moment(newer.invokedNanos()) + ".";
        }
    }

    /**
     * The conclusion.
     *
     * @param told the first read that found nothing
     * @param count the number of such reads in the whole run
     * @param untilNanos when the last of them returned
     * @param deleted by whom; empty if no client is known to have deleted it
     */
    record Nothing(Operation told, long count, long untilNanos, String deleted)
            implements Emptying {
        @Override
        public String text(Words words) {
            return "So " + told.client() + " found no " + told.command().key() + ": "
                    + (deleted.isEmpty()
                            ? "its value was gone, and no client had deleted it."
                            : deleted + " had deleted it.")
                    + (count == 1
                            ? ""
                            : " " + Digits.grouped(count) + " reads found nothing until "
                                    + SimTime.moment(untilNanos) + ".");
        }
    }
}
