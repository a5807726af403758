package dev.anachron.explain;

import dev.anachron.base.Action;
import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.invariant.Durability;
import dev.anachron.check.txn.TransactionNames;
import dev.anachron.check.txn.TransactionNumbers;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Progress.Stage;
import dev.anachron.spi.FinalState;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The story of transactions that broke a promise: what each of them did, and what the nodes lost of it. Its verdict is its conclusion. */
final class TransactionStory {
    private TransactionStory() {}

    static List<Claim> of(List<Operation> blamed, StoryBuilder story) {
        Dossier run = story.part;
        Map<String, Operation> byName = TransactionNames.of(run.history());
        List<Operation> involved = new ArrayList<>(blamed);
        if (blamed.size()
                == 1) { // a read that saw an overdrawn account: the transfer that took too much
            // belongs to it
            actions(blamed.get(0))
                    .filter(seen ->
                            seen.value() instanceof Value.Int balance && balance.number() < 0)
                    .flatMap(seen -> Stream.ofNullable(byName.get(TransactionNames.writer(seen))))
                    .limit(1)
                    .forEach(involved::add);
        }
        Map<Operation, List<Noted>> steps = new LinkedHashMap<>();
        involved.forEach(operation -> steps.put(operation, new ArrayList<>()));
        List<Noted> inOrder = new ArrayList<>();
        for (Noted noted : run.trace().events().noted(Fact.Progress.class)) {
            List<Noted> own = steps.get(operation(noted, byName));
            if (own != null) {
                own.add(noted);
                inOrder.add(
                        progress(noted).stage() == Stage.COMMITTED
                                ? beforeOthers(inOrder, noted)
                                : inOrder.size(),
                        noted);
            }
        }
        if (inOrder.isEmpty()) {
            return WorkloadStory.of(blamed, story);
        }
        steps.replaceAll((operation, all) -> attempt(operation, all, involved));
        TransactionNumbers numbers = TransactionNumbers.of(run);
        involved.forEach(operation -> numbers.of(operation.id()));
        for (Noted noted : inOrder) {
            Operation operation = Objects.requireNonNull(operation(noted, byName));
            if (steps.getOrDefault(operation, List.of()).contains(noted)) {
                story.add(new Step.Progress(
                        noted.atNanos(), operation, numbers.of(operation.id()), noted));
                story.goBackFrom(noted);
            }
        }
        steps.forEach((operation, own) -> tellLoss(operation, own, numbers, story));
        long sinceNanos =
                involved.stream().mapToLong(Operation::invokedNanos).min().orElseThrow();
        boolean lost = involved.stream().anyMatch(Durability.lost(run)::contains);
        return story.end(
                sinceNanos,
                lost ? run.trace().events().endNanos() : story.latestNanos(sinceNanos),
                null);
    }

    private static @Nullable Operation operation(Noted noted, Map<String, Operation> byName) {
        return byName.get(
                TransactionNames.of(progress(noted).client(), progress(noted).serial()));
    }

    private static Fact.Progress progress(Noted noted) {
        return (Fact.Progress) noted.fact();
    }

    private static Stream<Action> actions(Operation operation) {
        return operation.value() instanceof Value.Actions done
                ? done.actions().stream()
                : Stream.empty();
    }

    /** A commit lets others go on in the same instant, and these may have noted their steps before it. */
    private static int beforeOthers(List<Noted> steps, Noted commit) {
        int place = steps.size();
        while (place > 0
                && steps.get(place - 1).atNanos() == commit.atNanos()
                && !progress(steps.get(place - 1))
                        .client()
                        .equals(progress(commit).client())) {
            place--;
        }
        return place;
    }

    /** The steps of the last attempt; or all up to the last abort, if another transaction read from an attempt that was aborted. */
    private static List<Noted> attempt(
            Operation operation, List<Noted> all, List<Operation> involved) {
        int aborted = IntStream.range(0, all.size())
                .filter(i -> progress(all.get(i)).stage() == Stage.ABORTED)
                .max()
                .orElse(-1);
        if (aborted < 0) {
            return all;
        }
        String name = TransactionNames.of(
                progress(all.get(0)).client(), progress(all.get(0)).serial());
        boolean known = actions(operation).findAny().isPresent()
                || progress(all.get(all.size() - 1)).stage() != Stage.COMMITTED;
        boolean seen = known
                && involved.stream()
                        .flatMap(TransactionStory::actions)
                        .anyMatch(read -> TransactionNames.writer(read).equals(name)
                                && actions(operation)
                                        .noneMatch(write -> write.kind().writes()
                                                && write.writer().equals(read.writer())));
        return seen || aborted == all.size() - 1
                ? all.subList(0, aborted + 1)
                : all.subList(aborted + 1, all.size());
    }

    /** Only a restart makes a node forget a write, so it was gone after the last one at the latest. */
    private static void tellLoss(
            Operation operation,
            List<Noted> steps,
            TransactionNumbers numbers,
            StoryBuilder story) {
        FinalState state = story.trace().aftermath().finalState();
        if (state == null) {
            return;
        }
        actions(operation)
                .filter(write -> write.kind().writes()
                        && !(state.objects().containsKey(write.key())
                                && state.objects()
                                        .get(write.key())
                                        .writers()
                                        .contains(write.writer())))
                .limit(1)
                .forEach(write -> steps.stream()
                        .filter(step -> progress(step).stage() == Stage.RUNS
                                && DescriptionSearch.saysKey(progress(step).what(), write.key()))
                        .reduce((one, later) -> later)
                        .flatMap(step -> story.timeline()
                                .crashes(step.node(), step.atNanos())
                                .reduce((one, later) -> later))
                        .ifPresent(stop -> story.add(new Copy.TransactionGone(
                                Math.min(stop.toNanos(), story.trace().events().endNanos()),
                                operation,
                                numbers.of(operation.id()),
                                stop.began().node(),
                                write))));
    }
}
