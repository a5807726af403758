package dev.anachron.check.session;

import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;

import java.util.function.Function;

/** A read that went back, and the earlier operation from which its client knew something newer. */
record BackwardRead(Operation known, Operation read) {
    /** The number of log entries between both versions. */
    long depth() {
        return known.version().position() - read.version().position();
    }

    /** The sentence about this read, which is one of this many. */
    String sentence(Function<Operation, String> wording, int count, OperationWords words) {
        long askedNanos = read.invokedNanos();
        long knownNanos = known.returnedNanos();
        return wording.apply(read) + " at " + words.moment(askedNanos, knownNanos) + ", after "
                + wording.apply(known) + " at " + words.moment(knownNanos, askedNanos)
                + (count == 1 ? "" : " (and " + (count - 1) + " more)") + ".";
    }
}
