package dev.anachron.search.explore;

/** One step of the search: an input at a party, with the state, messages and facts that result. */
final class Transition {
    final Input input;
    /** The state of the party afterwards. */
    final LocalState next;
    /** The messages that it sends, in order. */
    final Envelope[] sent;
    /** The facts that it notes. */
    final Notes notes;
    /** The difference that the step makes to the hash of the cluster's state. */
    final long code;

    Transition(LocalState before, Input input, LocalState next, Envelope[] sent, Notes notes) {
        this.input = input;
        this.next = next;
        this.sent = sent;
        this.notes = notes;
        long sum = next.code - before.code;
        for (Envelope envelope : sent) {
            sum += envelope.code();
        }
        this.code = sum;
    }

    /** Whether the state of the party is unchanged, and nothing was sent or noted. */
    boolean changesNothing(LocalState before) {
        return next == before && sent.length == 0 && notes.events().isEmpty();
    }
}
