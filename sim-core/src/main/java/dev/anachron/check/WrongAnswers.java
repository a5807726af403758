package dev.anachron.check;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Violation.WrongAnswer;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.observed.ObservedStaleness;
import dev.anachron.check.order.Effect;
import dev.anachron.check.order.WriteOrder;
import dev.anachron.check.staleness.Commit;
import dev.anachron.check.staleness.CommitTimes;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the change that an answer should have shown. */
public final class WrongAnswers {
    private WrongAnswers() {}

    /**
     * Explains a wrong answer. Prefers a change that the verdict names, then one that an earlier read had shown, then any that was committed.
     *
     * @param blamed the operations of the verdict
     */
    public static WrongAnswer of(Operation answer, List<Operation> blamed, Dossier part) {
        History history = part.history();
        WriteOrder order = WriteOrder.of(part);
        long sinceNanos = staleSinceNanos(answer, part);
        List<Commit> lacking = answer.isRead() ? CommitTimes.of(part).missed(answer) : List.of();
        // A sum does not tell which addition it lacks, unless it lacks all or has an older version.
        List<Commit> missed = lacking.stream()
                .filter(commit -> commit.atNanos() >= sinceNanos)
                .filter(commit -> !(commit.command() instanceof Command.Add)
                        || answer.version().compareTo(commit.entry()) < 0)
                .toList();
        Optional<Operation> observed = ObservedStaleness.firstMissed(answer, part)
                .filter(operation -> !(operation.command() instanceof Command.Add)
                        || Operations.sum(answer) == 0);
        List<Operation> earlier = blamed.stream()
                .filter(operation -> operation.ok()
                        && operation.precedes(answer)
                        && operation.command().key().equals(answer.command().key()))
                .toList();
        Operation before = earlier.stream()
                .filter(Operation::isRead)
                .reduce((_, later) -> later)
                .orElse(null);
        Value dropped = before == null ? null : dropped(before, answer, history);
        boolean wentBack =
                before != null && !part.kind(answer).shows(before.value(), answer.value());
        boolean older = before != null
                && (order.precedes(order.seen(answer), before.version())
                        || before.client().equals(before.servedBy()))
                && wentBack;
        boolean sumFell = before != null
                && (Operations.sum(answer) < Operations.sum(before)
                        || answer.value().equals(Value.NIL))
                && lacking.stream().anyMatch(commit -> commit.command() instanceof Command.Add);
        Optional<Operation> named = earlier.stream()
                .filter(operation -> !operation.isRead()
                        && !operation.version().equals(Version.NONE)
                        && lacks(answer, operation, missed, earlier, part)
                        && (!answer.isRead() || operation.returnedNanos() >= sinceNanos))
                .findFirst();
        if (named.isEmpty()
                && before != null
                && wentBack
                && (older
                        || sumFell
                        || dropped != null
                        || (missed.isEmpty() && observed.isEmpty()))) {
            return new WrongAnswer(
                    answer,
                    shownBy(before, dropped, history, order),
                    before.returnedNanos(),
                    before,
                    older,
                    dropped,
                    blamed);
        }
        Optional<Operation> acknowledged = named.or(() -> Stream.concat(
                        missed.stream()
                                .flatMap(commit ->
                                        writer(commit.entry(), commit.command(), history).stream())
                                .filter(operation -> operation.precedes(answer))
                                .findFirst()
                                .stream(),
                        observed.stream())
                .min(Comparator.comparingLong(Operation::returnedNanos)));
        if (acknowledged.isPresent()) {
            Operation write = acknowledged.get();
            Change change = Change.of(write);
            boolean ofSameClient = older
                    && before != null
                    && before.client().owner().equals(answer.client().owner());
            return new WrongAnswer(
                    answer,
                    change,
                    write.returnedNanos(),
                    ofSameClient ? before : null,
                    ofSameClient,
                    Operations.setItem(write.command()),
                    blamed);
        }
        if (!missed.isEmpty()) {
            Commit commit = missed.getFirst();
            Change change = new Change(commit.entry(), commit.command(), null);
            return new WrongAnswer(
                    answer,
                    change,
                    commit.atNanos(),
                    null,
                    false,
                    Operations.setItem(commit.command()),
                    blamed);
        }
        Value item = blamed.stream()
                .map(operation -> Operations.setItem(operation.command()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        return new WrongAnswer(answer, null, 0, null, false, item, blamed);
    }

    /** The moment to which the measured staleness of a read reaches back. A story must not claim more. */
    private static long staleSinceNanos(Operation read, Dossier part) {
        return Staleness.of(part).stream()
                .filter(staleness -> staleness.read().id() == read.id() && staleness.stale())
                .mapToLong(staleness -> read.invokedNanos() - staleness.staleNanos())
                .min()
                .orElse(SimTime.NEVER);
    }

    /** Whether an answer does not show a change that had been acknowledged: by its items, or else by the order of versions. */
    private static boolean lacks(
            Operation answer,
            Operation change,
            List<Commit> missed,
            List<Operation> earlier,
            Dossier part) {
        return switch (change.command()) {
            case Command.Insert insert ->
                !Value.items(answer.value()).contains(insert.item())
                        && !wasRemoved(insert.item(), answer, part.history());
            case Command.Remove remove -> Value.items(answer.value()).contains(remove.item());
            case Command.Append append -> !Value.hasAppended(answer.value(), append.item());
            default ->
                !answer.value().equals(Effect.of(change))
                        && !(answer.value() instanceof Value.Siblings)
                        && isOlder(answer, change, missed, earlier, part);
        };
    }

    /** Whether an answer shows a state from before a change. */
    private static boolean isOlder(
            Operation answer,
            Operation change,
            List<Commit> missed,
            List<Operation> earlier,
            Dossier part) {
        // Clients know that a write is newer than a value which one of them had got before it
        // began.
        boolean overwrote = change.command() instanceof Command.Write
                && earlier.stream()
                        .anyMatch(operation -> operation.version().equals(answer.version())
                                && operation.precedes(change));
        WriteOrder order = WriteOrder.of(part);
        return overwrote
                || missed.stream().anyMatch(commit -> commit.entry().equals(change.version()))
                || Losses.writes(part).contains(change)
                || order.precedes(
                        answer.isRead() ? order.seen(answer) : answer.version(), change.version());
    }

    private static boolean wasRemoved(Value item, Operation read, History history) {
        Command removal = new Command.Remove(read.command().key(), item);
        return history.operations().stream()
                .anyMatch(operation -> operation.command().equals(removal)
                        && operation.invokedNanos() < read.returnedNanos());
    }

    /** An item that an earlier read had and a later one lacks, although nobody removed it. */
    private static @Nullable Value dropped(Operation before, Operation read, History history) {
        Set<Value> kept = new LinkedHashSet<>(Value.items(read.value()));
        return Value.items(before.value()).stream()
                .filter(item -> !kept.contains(item) && !wasRemoved(item, read, history))
                .findFirst()
                .orElse(null);
    }

    /** The change that put an item into what a read returned, or else the one that made its version. */
    private static @Nullable Change shownBy(
            Operation read, @Nullable Value item, History history, WriteOrder order) {
        Optional<Operation> inserted = history.operations().stream()
                .filter(operation -> operation.ok()
                        && item != null
                        && item.equals(Operations.setItem(operation.command()))
                        && operation.command().key().equals(read.command().key()))
                .findFirst();
        WriteOrder.Write write = order.find(read.version());
        Command command = write == null ? null : write.command();
        return inserted.or(() -> writer(read.version(), command, history)
                        .filter(operation ->
                                operation.command().key().equals(read.command().key())))
                .map(Change::of)
                .orElse(
                        read.version().equals(Version.NONE)
                                ? null
                                : new Change(read.version(), command, null));
    }

    private static Optional<Operation> writer(
            Version version, @Nullable Command command, History history) {
        return history.operations().stream()
                .filter(operation -> operation.ok()
                        && !operation.isRead()
                        && operation.version().equals(version)
                        && !version.equals(Version.NONE)
                        && !operation.value().equals(Value.of(false)))
                .filter(operation -> command == null || operation.command().equals(command))
                .findFirst();
    }

    /** Whether a read of a register returned a value that no client had asked to write. */
    public static boolean isUnwritten(Operation read, History history) {
        List<Command> changes = history.operations().stream()
                .map(Operation::command)
                .filter(command -> !command.readsOnly()
                        && command.key().equals(read.command().key()))
                .toList();
        return read.isRead()
                && !read.value().equals(Value.NIL)
                && !(read.value() instanceof Value.Siblings)
                && changes.stream()
                        .allMatch(change -> change instanceof Command.Write write
                                && !write.value().equals(read.value()));
    }
}
