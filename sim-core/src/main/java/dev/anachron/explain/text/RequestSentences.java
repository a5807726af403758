package dev.anachron.explain.text;

import dev.anachron.base.CommandWords;
import dev.anachron.base.Counts;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.history.Operation;

/**
 * Turns the claims about one request, such as its retries and the answers that its client counted,
 * into sentences. {@code say} supplies names.
 */
record RequestSentences(Notation say) {

    String sentence(ReplicationClaim.OfRequest claim) {
        Operation operation = claim.operation();
        String client = say.name(operation.client());
        String command = CommandWords.named(operation.command());
        return switch (claim) {
            case ReplicationClaim.Executed executed ->
                say.name(executed.node()) + " executed " + say.withClient(operation)
                        + (executed.again() ? " again, as if it were a new request." : ".");
            case ReplicationClaim.Retried retried ->
                client + " had no result yet, and sent " + command + " again, to "
                        + say.name(retried.node()) + ".";
            case ReplicationClaim.GaveUp _ ->
                client + " gave up on " + command + " after "
                        + SimTime.length(operation.latencyNanos())
                        + (operation.isRead() ? "." : ", without knowing its outcome.");
            case ReplicationClaim.Believed believed ->
                client + " got " + answer(operation, operation.value()) + " from the Byzantine "
                        + say.names(believed.nodes()) + ", and believed " + replies(believed) + ".";
            case ReplicationClaim.Contradicted late ->
                client + " had not waited for the honest " + say.names(late.nodes())
                        + ", which gave " + answer(operation, late.value()) + ".";
        };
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
