package dev.anachron.check;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Violation.WrongAnswer;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.observed.ObservedStaleness;
import dev.anachron.check.order.version.WriteOrder;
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

/**
 * Finds the change that a wrong answer should have shown, and any earlier read that it contradicts.
 * Stories and pictures start from the result.
 */
public final class WrongAnswers {
    private final Operation answer;
    private final List<Operation> blamed;
    private final Dossier part;
    private final WriteOrder order;

    /**
     * Since when the answer was stale, as measured. A story must not name a change from before
     * that.
     */
    private final long staleSinceNanos;

    /** The committed changes that the answer lacks. */
    private final List<Commit> lackedCommits;

    /** The lacking changes that a story may name. */
    private final List<Commit> nameable;

    /** The blamed operations on the answer's object that had ended before it began. */
    private final List<Operation> earlier;

    private WrongAnswers(Operation answer, List<Operation> blamed, Dossier part) {
        this.answer = answer;
        this.blamed = blamed;
        this.part = part;
        this.order = WriteOrder.of(part);
        this.staleSinceNanos = Staleness.of(part).stream()
                .filter(staleness -> staleness.read().id() == answer.id() && staleness.stale())
                .mapToLong(staleness -> answer.invokedNanos() - staleness.staleNanos())
                .min()
                .orElse(SimTime.NEVER);
        this.lackedCommits = answer.isRead() ? CommitTimes.of(part).missed(answer) : List.of();
        // A sum does not tell which addition it lacks, unless it lacks all or has an older version.
        this.nameable = lackedCommits.stream()
                .filter(commit -> commit.atNanos() >= staleSinceNanos)
                .filter(commit -> !(commit.command() instanceof Command.Add)
                        || answer.version().compareTo(commit.entry()) < 0)
                .toList();
        this.earlier = blamed.stream()
                .filter(operation ->
                        operation.ok() && operation.precedes(answer) && isOnSameObject(operation))
                .toList();
    }

    /**
     * Explains a wrong answer. Prefers a change that the verdict names, then one that an earlier
     * read had shown, then any that was committed.
     *
     * @param blamed the operations of the verdict
     */
    public static WrongAnswer of(Operation answer, List<Operation> blamed, Dossier part) {
        return new WrongAnswers(answer, blamed, part).explain();
    }

    private WrongAnswer explain() {
        Optional<Operation> observed = ObservedStaleness.firstMissed(answer, part)
                .filter(write ->
                        !(write.command() instanceof Command.Add) || Operations.sum(answer) == 0);
        Optional<Operation> named =
                earlier.stream().filter(this::isLackedChange).findFirst();
        // The last blamed read, if the answer differs from it.
        Operation before = earlier.stream()
                .filter(Operation::isRead)
                .reduce((_, later) -> later)
                .filter(read -> !part.kind(answer).shows(read.value(), answer.value()))
                .orElse(null);
        if (named.isEmpty() && before != null) {
            Value dropped = droppedSince(before);
            boolean older = isOlderThanRead(before);
            if (older
                    || sumFellSince(before)
                    || dropped != null
                    || (nameable.isEmpty() && observed.isEmpty())) {
                return new WrongAnswer(
                        answer,
                        changeShownBy(before, dropped),
                        before.returnedNanos(),
                        before,
                        older,
                        dropped,
                        blamed);
            }
        }
        return named.or(() -> firstAcknowledged(observed))
                .map(write -> lackingWrite(write, before))
                .orElseGet(this::withoutAcknowledgedChange);
    }

    /**
     * The first acknowledged write that the answer misses, whether the nodes' commits or the
     * history alone show that.
     */
    private Optional<Operation> firstAcknowledged(Optional<Operation> observed) {
        Optional<Operation> committed = nameable.stream()
                .flatMap(commit -> acknowledgedChange(commit.entry(), commit.command()).stream())
                .filter(write -> write.precedes(answer))
                .findFirst();
        return Stream.concat(committed.stream(), observed.stream())
                .min(Comparator.comparingLong(Operation::returnedNanos));
    }

    /**
     * The answer lacks an acknowledged write. An earlier read is named only if the same client had
     * seen something newer.
     */
    private WrongAnswer lackingWrite(Operation write, @Nullable Operation before) {
        boolean wentBack = before != null && isOlderThanRead(before) && before.sameClient(answer);
        return new WrongAnswer(
                answer,
                Change.of(write),
                write.returnedNanos(),
                wentBack ? before : null,
                wentBack,
                Operations.setItem(write.command()),
                blamed);
    }

    private WrongAnswer withoutAcknowledgedChange() {
        if (nameable.isEmpty()) {
            Value item = blamed.stream()
                    .map(operation -> Operations.setItem(operation.command()))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(null);
            return WrongAnswer.alone(answer, null, 0, item, blamed);
        }
        Commit commit = nameable.getFirst();
        Change change = new Change(commit.entry(), commit.command(), null);
        return WrongAnswer.alone(
                answer, change, commit.atNanos(), Operations.setItem(commit.command()), blamed);
    }

    private boolean isOnSameObject(Operation operation) {
        return operation.command().key().equals(answer.command().key());
    }

    private boolean isOlderThanRead(Operation before) {
        return order.precedes(order.seen(answer), before.version())
                || before.client().equals(before.servedBy());
    }

    private boolean sumFellSince(Operation before) {
        return (Operations.sum(answer) < Operations.sum(before)
                        || answer.value().equals(Value.NIL))
                && lackedCommits.stream()
                        .anyMatch(commit -> commit.command() instanceof Command.Add);
    }

    private boolean isLackedChange(Operation operation) {
        return !operation.isRead()
                && !operation.version().equals(Version.NONE)
                && lacks(operation)
                && (!answer.isRead() || operation.returnedNanos() >= staleSinceNanos);
    }

    /**
     * Whether the answer does not show a change that had been acknowledged: by its items, or else
     * by the order of versions.
     */
    private boolean lacks(Operation change) {
        return switch (change.command()) {
            case Command.Insert insert ->
                !Value.items(answer.value()).contains(insert.item()) && !wasRemoved(insert.item());
            case Command.Remove remove -> Value.items(answer.value()).contains(remove.item());
            case Command.Append append -> !Value.hasAppended(answer.value(), append.item());
            default ->
                !answer.value().equals(Effect.of(change))
                        && !(answer.value() instanceof Value.Siblings)
                        && isOlderThanChange(change);
        };
    }

    private boolean isOlderThanChange(Operation change) {
        // Clients know that a write is newer than a value which one of them had got before it
        // began.
        boolean overwrote = change.command() instanceof Command.Write
                && earlier.stream()
                        .anyMatch(operation -> operation.version().equals(answer.version())
                                && operation.precedes(change));
        return overwrote
                || nameable.stream().anyMatch(commit -> commit.entry().equals(change.version()))
                || Losses.writes(part).contains(change)
                || order.precedes(
                        answer.isRead() ? order.seen(answer) : answer.version(), change.version());
    }

    private boolean wasRemoved(Value item) {
        Command removal = new Command.Remove(answer.command().key(), item);
        return part.history().operations().stream()
                .anyMatch(operation -> operation.command().equals(removal)
                        && operation.invokedNanos() < answer.returnedNanos());
    }

    /** An item that an earlier read had and the answer lacks, although nobody removed it. */
    private @Nullable Value droppedSince(Operation before) {
        Set<Value> kept = new LinkedHashSet<>(Value.items(answer.value()));
        return Value.items(before.value()).stream()
                .filter(item -> !kept.contains(item) && !wasRemoved(item))
                .findFirst()
                .orElse(null);
    }

    /**
     * The change that put an item into what an earlier read returned, or else the one that made its
     * version.
     */
    private @Nullable Change changeShownBy(Operation read, @Nullable Value item) {
        Optional<Operation> inserted = part.history().operations().stream()
                .filter(operation -> operation.ok()
                        && item != null
                        && item.equals(Operations.setItem(operation.command()))
                        && isOnSameObject(operation))
                .findFirst();
        WriteOrder.Write write = order.find(read.version());
        Command command = write == null ? null : write.command();
        return inserted.or(() ->
                        acknowledgedChange(read.version(), command).filter(this::isOnSameObject))
                .map(Change::of)
                .orElse(
                        read.version().equals(Version.NONE)
                                ? null
                                : new Change(read.version(), command, null));
    }

    /** The acknowledged change with this version and, if one is given, this command. */
    private Optional<Operation> acknowledgedChange(Version version, @Nullable Command command) {
        return part.history().operations().stream()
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
