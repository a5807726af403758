package dev.anachron.check.lost;

import dev.anachron.base.Command;
import dev.anachron.base.Counts;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Judges each final read of a set, a counter or a register by the changes of its object. */
final class FinalValues {
    private final History object;
    private final List<Operation> changes;

    private FinalValues(History object) {
        this.object = object;
        this.changes = object.operations().stream()
                .filter(one -> !one.command().readsOnly())
                .toList();
    }

    static Verdict judge(History history) {
        long judged = 0;
        long unanswered = 0;
        for (History object : history.byKey().values()) {
            FinalValues values = new FinalValues(object);
            for (Operation read : object.operations()) {
                if (!history.isFinal(read) || !read.isRead()) {
                    continue;
                }
                Verdict verdict = read.ok() ? values.judge(read) : null;
                if (verdict != null && verdict.status() == Verdict.Status.INVALID) {
                    return verdict;
                }
                judged += verdict == null ? 0 : 1;
                unanswered += read.ok() ? 0 : 1;
            }
        }
        return judged == 0
                ? Verdict.untested(
                        unanswered > 0
                                ? "No final read was answered."
                                : "There was no final read of a set, a counter or a register that had been changed.")
                : Verdict.validFor(
                        judged,
                        "final read",
                        "shows all that was acknowledged."
                                + (unanswered == 0
                                        ? ""
                                        : " " + Counts.of(unanswered, "other")
                                                + " had no answer."));
    }

    /** Null for an object of another type. */
    private @Nullable Verdict judge(Operation read) {
        if (all(one -> one instanceof Command.Insert || one instanceof Command.Remove)) {
            return ofSet(read);
        } else if (all(Command.Add.class::isInstance)) {
            List<Operation> both = new ArrayList<>(changes);
            both.add(read);
            return LostSums.judge(object.with(both), Collections.singleton(read.invokedNanos()));
        } else if (all(one -> one instanceof Command.Write || one instanceof Command.Delete)) {
            return ofRegister(read);
        }
        return null;
    }

    private boolean all(Predicate<Command> kind) {
        return !changes.isEmpty() && changes.stream().map(Operation::command).allMatch(kind);
    }

    /** As in Jepsen's set-full, an item also counts once a read has shown it. */
    private Verdict ofSet(Operation read) {
        Value.Items shown = Value.Items.of(read.value());
        Map<Value, Operation> missing = new LinkedHashMap<>();
        Map<Value, Operation> added = new LinkedHashMap<>();
        for (Operation change : changes) {
            if (change.command() instanceof Command.Insert insert) {
                added.putIfAbsent(insert.item(), change);
                if (!shown.has(insert.item())
                        && (isDone(change, read) || wasRead(insert.item(), read))) {
                    missing.putIfAbsent(insert.item(), change);
                }
            }
        }
        for (Operation change : changes) {
            if (change.command() instanceof Command.Remove remove
                    && change.outcome() != Outcome.FAIL) {
                missing.remove(remove.item());
            }
        }
        if (!missing.isEmpty()) {
            return lost(
                    NothingLost.named(List.copyOf(missing.keySet())) + " lost: " + name(read)
                            + " does not have " + (missing.size() == 1 ? "it." : "them."),
                    missing.values().iterator().next(),
                    read);
        }
        return shown.items().stream()
                .filter(item -> !added.containsKey(item))
                .findFirst()
                .map(item -> Verdict.invalid(
                        "No client added " + item.text() + ", and " + name(read) + " has it.",
                        List.of(Evidence.of(read))))
                .orElse(Verdict.valid(""));
    }

    private static boolean isDone(Operation change, Operation read) {
        return change.ok() && change.precedes(read);
    }

    private boolean wasRead(Value item, Operation last) {
        return object.reads()
                .anyMatch(read ->
                        read.precedes(last) && Value.Items.of(read.value()).has(item));
    }

    /** One value must be that of a write which no acknowledged write has followed. */
    private Verdict ofRegister(Operation read) {
        Operation latest = changes.stream()
                .filter(change -> isDone(change, read))
                .max(Comparator.comparingLong(Operation::invokedNanos))
                .orElse(null);
        List<Value> values = read.value() instanceof Value.Siblings siblings
                ? siblings.values()
                : List.of(read.value());
        boolean kept = latest == null
                || changes.stream()
                        .anyMatch(change -> change.outcome() != Outcome.FAIL
                                && !change.precedes(latest)
                                && values.contains(change.command().appliedTo(Value.NIL)));
        return kept || latest == null
                ? Verdict.valid("")
                : lost(
                        latest.command().text() + " is lost: " + name(read) + " returned "
                                + Value.brief(read.value()) + ".",
                        latest,
                        read);
    }

    private static Verdict lost(String reason, Operation change, Operation read) {
        return Verdict.invalid(reason, List.of(Evidence.of(change), Evidence.of(read)));
    }

    private static String name(Operation read) {
        return "the final read" + (read.servedBy() == null ? "" : " at " + read.servedBy());
    }
}
