package dev.anachron.explain.text;

import dev.anachron.base.CommandWords;
import dev.anachron.base.Counts;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.history.Operation;

/** The sentences about retries, and about the answers that a client counted. */
record RequestSentences(Notation say) {

    String of(ReplicationClaim.OfRequest claim) {
        Operation operation = claim.operation();
        String client = say.name(operation.client());
        String command = CommandWords.named(operation.command());
        if (claim instanceof ReplicationClaim.Executed executed) {
            return say.name(executed.node()) + " executed " + say.own(operation)
                    + (executed.again() ? " again, as if it were a new request." : ".");
        } else if (claim instanceof ReplicationClaim.Retried retried) {
            return client + " had no result yet, and sent " + command + " again, to "
                    + say.name(retried.node()) + ".";
        } else if (claim instanceof ReplicationClaim.GaveUp) {
            return client + " gave up on " + command + " after "
                    + SimTime.length(operation.latencyNanos())
                    + (operation.isRead() ? "." : ", without knowing its outcome.");
        } else if (claim instanceof ReplicationClaim.Believed believed) {
            return client + " got " + answer(operation, operation.value()) + " from the Byzantine "
                    + say.names(believed.nodes()) + ", and believed " + replies(believed) + ".";
        }
        ReplicationClaim.Contradicted late = (ReplicationClaim.Contradicted) claim;
        return client + " had not waited for the honest " + say.names(late.nodes())
                + ", which gave " + answer(operation, late.value()) + ".";
    }

    private static String replies(ReplicationClaim.Believed believed) {
        int count = believed.nodes().size();
        return count == 1
                ? "a single reply"
                : "f+1 = " + count + " equal replies, which guards against only f = "
                        + Counts.of(count - 1L, "liar");
    }

    private static String answer(Operation operation, Value value) {
        return operation.isRead()
                ? Notation.value(operation.command().key(), value)
                : Value.brief(value);
    }
}
