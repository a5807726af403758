package dev.anachron.check.lost;

import dev.anachron.base.Command;
import dev.anachron.base.CommandWords;
import dev.anachron.base.Counts;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.history.History;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Judges the final reads of a run: they lack no {@linkplain Losses write}, and have nothing that no
 * client added.
 */
final class FinalValues {
    private FinalValues() {}

    static Verdict judge(Dossier run) {
        History history = run.history();
        List<LastRead> judged = LastRead.of(run).stream()
                .filter(last -> history.isFinal(last.read())
                        && last.changes().size() + last.overwrites().size() > 0)
                .toList();
        Map<Integer, List<Operation>> lackedByRead = new LinkedHashMap<>();
        Losses.inLastReads(run)
                .forEach(loss -> lackedByRead
                        .computeIfAbsent(
                                Objects.requireNonNull(loss.read()).id(), _ -> new ArrayList<>())
                        .add(loss.write()));
        for (LastRead last : judged) {
            Verdict verdict =
                    judge(last, lackedByRead.getOrDefault(last.read().id(), List.of()), run);
            if (verdict.status() == Verdict.Status.INVALID) {
                return verdict;
            }
        }
        long unanswered = history.operations().stream()
                .filter(operation ->
                        operation.isRead() && !operation.ok() && history.isFinal(operation))
                .count();
        return judged.isEmpty()
                ? Verdict.untested(
                        unanswered > 0
                                ? "No final read had a result."
                                : "There was no final read of a set, a counter or a register that had been changed.")
                : Verdict.validFor(
                        judged.size(),
                        "final read",
                        "shows all that was acknowledged."
                                + (unanswered == 0
                                        ? ""
                                        : " " + Counts.of(unanswered, "other")
                                                + " had no result."));
    }

    private static Verdict judge(LastRead last, List<Operation> lacked, Dossier run) {
        Operation read = last.read();
        if (last.isCounter() && last.overwrites().isEmpty()) {
            return LostSums.judge(
                    run.history()
                            .with(Stream.concat(last.changes().stream(), Stream.of(read))
                                    .toList()),
                    Collections.singleton(read.invokedNanos()));
        }
        String name = "the final read" + (read.servedBy() == null ? "" : " at " + read.servedBy());
        List<Operation> lost = Stream.concat(lacked.stream(), lostAfterRead(last, run.history()))
                .toList();
        List<Value> items = items(lost);
        if (!lost.isEmpty()) {
            return Verdict.invalid(
                    items.isEmpty()
                            ? CommandWords.named(lost.getFirst().command()) + " is lost: " + name
                                    + " returned " + Value.brief(read.value()) + "."
                            : Losses.itemsAre(items) + " lost: " + name + " does not have "
                                    + (items.size() == 1 ? "it." : "them."),
                    List.of(Evidence.of(lost.getFirst()), Evidence.of(read)));
        }
        Set<Value> added = new LinkedHashSet<>(items(last.changes()));
        boolean isSet = last.overwrites().isEmpty() && last.kind instanceof ObjectKind.ItemSet;
        return SetItems.of(read.value()).items().stream()
                .filter(item -> isSet && !added.contains(item))
                .findFirst()
                .map(item -> Verdict.invalid(
                        "No client added " + item.text() + ", and " + name + " has it.",
                        List.of(Evidence.of(read))))
                .orElse(Verdict.valid(""));
    }

    private static List<Value> items(List<Operation> changes) {
        return changes.stream()
                .flatMap(change -> Stream.ofNullable(Operations.addedItem(change.command())))
                .distinct()
                .toList();
    }

    /**
     * Unacknowledged insertions that an earlier read showed and the final one lacks. They count as
     * lost, as in Jepsen's set-full.
     */
    private static Stream<Operation> lostAfterRead(LastRead last, History history) {
        return last.changes().stream()
                .filter(change -> change.command() instanceof Command.Insert insert
                        && !(change.ok() && change.precedes(last.read()))
                        && last.overwrites().isEmpty()
                        && last.lacksItem(change)
                        && history.reads()
                                .anyMatch(read -> read.precedes(last.read())
                                        && read.command().key().equals(insert.key())
                                        && SetItems.has(read.value(), insert.item())));
    }
}
