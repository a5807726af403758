package dev.anachron.explain.text;

import dev.anachron.base.Command;
import dev.anachron.base.CommandWords;
import dev.anachron.base.Counts;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.invariant.Roles;
import dev.anachron.check.lock.LostUpdate;
import dev.anachron.explain.Conclusion;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;

/**
 * Turns each {@link Conclusion} into the last sentence of its story, for the {@link Narrator}.
 * {@code say} supplies the names of parties and values.
 */
record ConclusionSentences(Notation say) {
    String sentence(Conclusion conclusion) {
        return switch (conclusion) {
            case Conclusion.AboutOperation about -> ofOperation(about);
            case Conclusion.Lost lost -> lost(lost);
            case Conclusion.Stormed stormed -> stormed(stormed);
            case Conclusion.Broken broken -> broken(broken.facts()) + ".";
        };
    }

    private static String stormed(Conclusion.Stormed stormed) {
        long served = stormed.served();
        return stormed.storm().sentence() + " Meanwhile "
                + (served == 0
                        ? "no new operation"
                        : served == 1 ? "one new operation" : served + " new operations")
                + " succeeded. "
                + (stormed.storm().stoppedRun()
                        ? "The run was stopped here."
                        : "The storm lasted to the end of the run.");
    }

    private String lost(Conclusion.Lost lost) {
        Operation write = lost.change().operation();
        if (write == null) {
            return "a leader lacked " + say.entry(lost.change().version())
                    + ", which had been committed.";
        }
        Value remaining = lost.remaining();
        if (remaining != null && lost.change().command() instanceof Command.Add) {
            // A sum does not show which of its additions is missing.
            return "at least one acknowledged addition was lost: in the end the store has "
                    + Notation.value(write.command().key(), remaining) + ".";
        }
        String finalState;
        if (remaining != null) {
            finalState =
                    "in the end the store has " + Notation.value(write.command().key(), remaining)
                            + (remaining.equals(Value.NIL)
                                    ? ""
                                    : write.command() instanceof Command.Remove
                                            ? ", with the item"
                                            : ", without it");
        } else if (!lost.left().isEmpty()) {
            finalState =
                    "the cluster goes on without it, although " + say.names(lost.left()) + " still "
                            + (lost.left().size() == 1 ? "has" : "have")
                            + " it";
        } else {
            finalState = write.command() instanceof Command.Delete
                    ? "in the end the deleted value is there again"
                    : "in the end no node has it";
        }
        return CommandWords.named(write.command()) + " was lost: it had been acknowledged to "
                + say.name(write.client()) + ", but " + finalState + ".";
    }

    private String ofOperation(Conclusion.AboutOperation conclusion) {
        Operation operation = conclusion.operation();
        String client = say.name(operation.client());
        String key = operation.command().key();

        return switch (conclusion) {
            case Conclusion.Stale stale ->
                client + " got "
                        + (operation.isRead()
                                ? "a stale read: "
                                : "an answer that ignored an earlier change: ")
                        + say.change(stale.change()) + " had been "
                        + (stale.acknowledged() ? "acknowledged" : "committed")
                        + " before the " + (operation.isRead() ? "read" : "operation") + " began.";
            case Conclusion.WentBack back ->
                client + wentBack(back, operation, back.before()) + ".";
            case Conclusion.TookEffectLate late ->
                CommandWords.named(operation.command()) + " appeared after " + client
                        + " had given up, and after " + say.name(late.missed().client())
                        + " had not found it.";
            case Conclusion.Diverged diverged ->
                "the replicas still disagreed about " + key
                        + ", in reads that began at least " + SimTime.length(diverged.quietNanos())
                        + " after its last change.";
            case Conclusion.DoneAgain again ->
                say.withClient(operation) + " took effect " + Counts.times(again.count()) + ".";
            case Conclusion.BothTook both ->
                say.names(List.of(both.other().client(), operation.client())) + " both took "
                        + key + ": " + "checking and writing were two steps, and "
                        + say.name(both.look().client()) + " looked before "
                        + say.name(both.other().client()) + "'s write was done.";
            case Conclusion.Apart apart ->
                say.withClient(apart.other()) + " and "
                        + say.beside(
                                apart.other().client(),
                                apart.other().command(),
                                operation.client(),
                                operation.command())
                        + " were each answered by a node that did not have the other.";
            case Conclusion.ShortSum sum ->
                client + " read " + Notation.answer(operation) + ", although additions of "
                        + sum.least() + " in all had been acknowledged.";
            case Conclusion.Altered _ ->
                client + " was told " + Notation.answer(operation) + " by an altered message.";
            case Conclusion.Unwritten _ ->
                client + " was told " + Notation.answer(operation)
                        + ", which no client had ever written.";
            case Conclusion.Unexplained _ -> client + unexplained(operation);
            case Conclusion.Empty empty ->
                client + " found no " + key + ": " + say.name(empty.deletion().client())
                        + " had deleted it.";
            case Conclusion.Returned returned ->
                returned.item().text() + " came back: "
                        + say.name(returned.removal().client())
                        + " had removed it, and no client added it again.";
            case Conclusion.SharedLock shared -> sharedLock(shared, client);
            case Conclusion.Furthest furthest ->
                "The furthest that a read went back: after "
                        + Value.brief(furthest.before().value()) + ", " + client + " read "
                        + Notation.answer(operation) + ".";
            case Conclusion.Stalest stalest ->
                "The stalest of " + stalest.count() + " stale reads" + say.inWholeRun() + ": "
                        + client + " got "
                        + Notation.answer(operation)
                        + ", at least "
                        + SimTime.length(stalest.staleNanos()) + " out of date.";
        };
    }

    private static String unexplained(Operation operation) {
        String key = operation.command().key();
        Value value = operation.value();
        if (value instanceof Value.Siblings siblings) {
            return " got " + siblings.values().size() + " values of " + key
                    + ", where a single copy would have one.";
        }
        String answer = !operation.isRead()
                ? CommandWords.of(operation.command()) + " → " + Value.brief(value)
                : value.equals(Value.NIL)
                        ? "that " + key + " had no value"
                        : Notation.answer(operation);
        return " was told " + answer + ", which does not fit the other answers.";
    }

    private String wentBack(Conclusion.WentBack back, Operation read, Operation before) {
        boolean sameClient = before.sameClient(read);
        String who = sameClient ? "it" : say.name(before.client());
        String earlier =
                before.value().equals(Value.NIL) ? "no value" : Value.brief(before.value());
        Value item = back.item();
        if (item != null) {
            return " did not find " + item.text() + ", which " + who + " had read before";
        } else if (!back.older()) {
            return " read " + Notation.answer(read) + " after " + who + " had read " + earlier;
        }
        return (sameClient
                        ? " went back in time: after "
                        : " read the past: after " + who + " had read ")
                + earlier + " it "
                + (read.value().equals(Value.NIL)
                        ? "found no value"
                        : "read the older " + Notation.answer(read));
    }

    private String sharedLock(Conclusion.SharedLock shared, String client) {
        NodeId successor = shared.successor();
        LostUpdate update = shared.update();
        String breach = successor == null
                ? "an older write came after a newer one"
                : shared.both()
                        ? client + " and " + say.name(successor)
                                + " both wrote as holders of one lock"
                        : client + "'s write arrived after " + say.name(successor)
                                + " had been given the lock";
        return breach
                + (update == null
                        ? "."
                        : ", and " + say.withClient(update.lost()) + " is lost: "
                                + say.name(update.by().client()) + " had not seen it when it made "
                                + CommandWords.named(update.by().command()) + ".");
    }

    private String broken(List<Noted> facts) {
        Noted noted = facts.getLast();
        Fact last = noted.fact();
        boolean several = facts.size() > 1;
        return switch (last) {
            case Fact.Role role ->
                Roles.reign(role) + " had two leaders, "
                        + say.names(facts.stream().map(Noted::node).distinct().toList());
            case Fact.Chosen _ ->
                several
                        ? "one instance has two values"
                        : "the decision of " + say.name(noted.node()) + " violates the promise";
            case Fact.Apply _ ->
                "the state of " + say.name(noted.node()) + " is no longer what the log says";
            case Fact.Lease lease ->
                "two clients "
                        + (lease.lock().equals(Command.Acquire.ELECTION)
                                ? "led"
                                : "had the " + lease.lock())
                        + " at the same time";
            case Fact.Snapshot _ -> "the state of " + say.name(noted.node()) + " went back";
            case Fact.Informed _ -> say.name(noted.node()) + " saw an older state than before";
            case Fact.Append _ when several -> "two logs differ where they must be the same";
            case Fact.Append _, Fact.Truncate _ ->
                "the log of " + say.name(noted.node()) + " did not only grow at its end";
            default -> "this violates the promise";
        };
    }
}
