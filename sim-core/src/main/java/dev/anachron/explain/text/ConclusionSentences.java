package dev.anachron.explain.text;

import dev.anachron.base.Command;
import dev.anachron.base.Digits;
import dev.anachron.base.Enumerations;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.invariant.Roles;
import dev.anachron.check.lock.FencedWrites;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences with which stories end. */
record ConclusionSentences(Notation say) {
    String of(Conclusion conclusion) {
        if (conclusion instanceof Claim.OfOperation one) {
            return ofOperation(conclusion, one.operation());
        } else if (conclusion instanceof Conclusion.Cause cause) {
            return cause(cause);
        } else if (conclusion instanceof Conclusion.Lost lost) {
            return lost(lost);
        } else if (conclusion instanceof Conclusion.Stormed stormed) {
            return stormed(stormed);

        } else if (conclusion instanceof Conclusion.Broken broken) {
            return "So " + broken(broken.facts()) + ".";
        }
        Conclusion.LostDuring most = (Conclusion.LostDuring) conclusion;
        return most.strike().description().sentence() + " " + most.count() + " of the "
                + most.total() + " lost writes were acknowledged between then and its end at "
                + SimTime.moment(most.endNanos()) + ".";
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

    private String cause(Conclusion.Cause cause) {
        List<List<String>> ways = cause.ways().stream()
                .map(way -> Stream.concat(
                                way.faults().stream().map(strike -> named(strike, cause)),
                                way.clocks().stream()
                                        .map(node -> "the wrong clock of " + say.name(node)))
                        .toList())
                .toList();
        if (ways.isEmpty()) {
            return "Which faults this needs is not known; `anachron blame` finds out.";
        } else if (ways.get(0).isEmpty()) {
            return "It happens without any fault, too.";
        } else if (ways.size() > 1) {
            return "Each of these is enough for it: "
                    + ways.stream()
                            .map(way -> String.join(" with ", way))
                            .collect(Collectors.joining("; "))
                    + ".";
        }
        List<String> way = ways.get(0);
        String all = Enumerations.all(way);
        if (!cause.complete()) {
            return Notation.capitalised(all) + (way.size() == 1 ? " is" : " together are")
                    + " enough for it; other faults may be, too.";
        }
        return way.size() == 1
                ? "The cause is " + all + ": without it, this does not happen."
                : "The causes are " + all + ": if one of them is left out, this does not happen.";
    }

    /** Faults of one type and moment are told apart by their labels. */
    private static String named(FaultChanged strike, Conclusion.Cause cause) {
        String name = Notation.faultAt(strike);
        boolean ambiguous = cause.ways().stream()
                .flatMap(way -> way.faults().stream())
                .anyMatch(other ->
                        !other.equals(strike) && Notation.faultAt(other).equals(name));
        return ambiguous ? name + " (" + strike.description().label() + ")" : name;
    }

    /** A sum does not show which of its additions is missing. */
    static boolean isOneOfSum(Conclusion.Lost lost) {
        return lost.remaining() != null && lost.change().command() instanceof Command.Add;
    }

    private String lost(Conclusion.Lost lost) {
        Operation write = lost.change().operation();
        if (write == null) {
            return "So a leader lacked " + say.entry(lost.change().version())
                    + ", which had been committed.";
        }
        Value remaining = lost.remaining();
        if (isOneOfSum(lost) && remaining != null) {
            return "So at least one acknowledged addition was lost: in the end the store has "
                    + Notation.value(write.command().key(), remaining) + ".";
        }
        String end;
        if (remaining != null) {
            end = "in the end the store has "
                    + (remaining.equals(Value.NIL)
                            ? "no value of " + write.command().key()
                            : write.command().key() + " = " + Value.brief(remaining)
                                    + (write.command() instanceof Command.Remove
                                            ? ", with the item"
                                            : ", without it"));
        } else if (!lost.left().isEmpty()) {
            end = "in the end only " + say.names(lost.left()) + " still "
                    + (lost.left().size() == 1 ? "has" : "have")
                    + " it, and the cluster goes on without it";
        } else {
            end = write.command() instanceof Command.Delete
                    ? "in the end the deleted value is there again"
                    : "in the end no node has it";
        }
        return "So " + write.command().text() + " was lost: " + say.name(write.client())
                + " had been told that it had been done, but " + end + ".";
    }

    private String ofOperation(Conclusion conclusion, Operation operation) {
        String client = say.name(operation.client());
        String key = operation.command().key();
        boolean found = !operation.value().equals(Value.NIL);
        if (conclusion instanceof Conclusion.Stale stale) {
            return "So " + client + " got "
                    + (operation.isRead()
                            ? "an old answer: "
                            : "an answer that ignored an earlier change: ")
                    + say.change(stale.change()) + " had been "
                    + (stale.acknowledged() ? "acknowledged " : "committed ")
                    + SimTime.length(operation.invokedNanos() - stale.sinceNanos())
                    + " before the " + (operation.isRead() ? "read" : "operation") + " began.";
        } else if (conclusion instanceof Conclusion.WentBack back) {
            return "So " + client + wentBack(back, operation, back.before()) + ".";
        } else if (conclusion instanceof Conclusion.TookEffectLate late) {
            return "So " + operation.command().text() + " appeared after " + client
                    + " had given up, and after " + say.name(late.missed().client())
                    + " had not found it.";
        } else if (conclusion instanceof Conclusion.Diverged diverged) {
            return "So the replicas still disagreed about " + key
                    + ", in reads that began at least " + SimTime.length(diverged.quietNanos())
                    + " after its last change.";
        } else if (conclusion instanceof Conclusion.DoneAgain again) {
            return "So one request took effect " + Notation.times(again.count()) + ".";
        } else if (conclusion instanceof Conclusion.BothTook both) {
            return "So both took " + key + ": " + checkedThenWrote(both) + ".";
        } else if (conclusion instanceof Conclusion.Apart) {
            return "So each was answered by a node that did not have the other.";
        } else if (conclusion instanceof Conclusion.Altered) {
            return "So " + client + " was told " + Notation.answer(operation, null)
                    + " by an altered message.";
        } else if (conclusion instanceof Conclusion.Unwritten) {
            return "So " + client + " was told " + Notation.answer(operation, null)
                    + ", which no client had ever written.";
        } else if (conclusion instanceof Conclusion.Unexplained) {
            if (operation.value() instanceof Value.Siblings siblings) {
                return "So " + client + " got " + siblings.values().size() + " values of " + key
                        + ", where a single copy would have one.";
            }
            return "So " + client + " was told "
                    + (!operation.isRead()
                            ? operation.command().text() + " → " + Value.brief(operation.value())
                            : found
                                    ? Notation.answer(operation, null)
                                    : "that " + key + " had no value")
                    + ", which does not fit the other answers.";
        } else if (conclusion instanceof Conclusion.Empty empty) {
            return "So " + client + " found no " + key + ": "
                    + say.name(empty.deletion().client()) + " had deleted it."
                    + (empty.count() == 1
                            ? ""
                            : " " + Digits.grouped(empty.count()) + " reads found nothing until "
                                    + SimTime.moment(empty.untilNanos()) + ".");
        } else if (conclusion instanceof Conclusion.Returned returned) {
            return "So " + returned.item().text() + " came back: "
                    + say.name(returned.removal().client())
                    + " had removed it, and no client added it again.";
        } else if (conclusion instanceof Conclusion.SharedLock shared) {
            return sharedLock(shared, client);
        } else if (conclusion instanceof Conclusion.Furthest furthest) {
            return "The furthest that a read went back: after "
                    + Value.brief(furthest.before().value()) + ", " + client + " read "
                    + Notation.answer(operation, null) + ".";
        }
        Conclusion.Stalest stalest = (Conclusion.Stalest) conclusion;
        return "The oldest answer of " + stalest.count() + " stale reads: " + client + " got "
                + (found
                        ? Notation.answer(operation, null) + ", which had been overwritten "
                        : "no value of " + key + ", which had been written ")
                + SimTime.length(stalest.staleNanos()) + " before.";
    }

    String checkedThenWrote(Conclusion.BothTook both) {
        return "checking and writing were two steps, and "
                + say.name(both.look().client()) + " looked before "
                + say.name(both.other().client()) + "'s write was done";
    }

    private String wentBack(Conclusion.WentBack back, Operation read, Operation before) {
        boolean same = before.client().equals(read.client());
        String who = same ? "it" : say.name(before.client());
        String earlier =
                before.value().equals(Value.NIL) ? "no value" : Value.brief(before.value());
        Value item = back.item();
        if (item != null) {
            return " did not find " + item.text() + ", which " + who + " had read before";
        } else if (!back.older()) {
            return " read " + Notation.answer(read, null) + " after " + who + " had read "
                    + earlier;
        }
        return (same ? " went back in time: after " : " read the past: after " + who + " had read ")
                + earlier + " it "
                + (read.value().equals(Value.NIL)
                        ? "found no value"
                        : "read the older " + Notation.answer(read, null));
    }

    private String sharedLock(Conclusion.SharedLock shared, String client) {
        NodeId successor = shared.successor();
        FencedWrites.LostUpdate update = shared.update();
        String two = successor == null
                ? "So an older write came after a newer one"
                : shared.both()
                        ? "So " + client + " and " + say.name(successor)
                                + " both wrote as holders of one lock"
                        : "So " + client + " wrote while " + say.name(successor) + " held the lock";
        return two
                + (update == null
                        ? "."
                        : ", and " + say.own(update.lost()) + " is lost: "
                                + say.name(update.by().client()) + " had not seen it when it made "
                                + update.by().command().text() + ".");
    }

    private String broken(List<Noted> facts) {
        Noted noted = facts.get(facts.size() - 1);
        Fact last = noted.fact();
        boolean several = facts.size() > 1;
        if (last instanceof Fact.Role role) {
            return Roles.reign(role) + " had two leaders";
        } else if (last instanceof Fact.Chosen) {
            return several ? "one instance has two values" : "this decision breaks the promise";
        } else if (last instanceof Fact.Apply) {
            return "its state is no longer what the log says";
        } else if (last instanceof Fact.Lease lease) {
            return "two clients "
                    + (lease.lock().equals(Command.Acquire.ELECTION)
                            ? "led"
                            : "had the " + lease.lock())
                    + " at the same time";
        } else if (last instanceof Fact.Snapshot) {
            return "the state of " + say.name(noted.node()) + " went back";
        } else if (last instanceof Fact.Informed) {
            return say.name(noted.node()) + " saw an older state than before";
        } else if (last instanceof Fact.Append && several) {
            return "two logs differ where they must be the same";
        }
        return last instanceof Fact.Append || last instanceof Fact.Truncate
                ? "the log of " + say.name(noted.node()) + " did not only grow at its end"
                : "this breaks the promise";
    }
}
