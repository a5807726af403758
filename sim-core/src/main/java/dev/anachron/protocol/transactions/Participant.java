package dev.anachron.protocol.transactions;

import dev.anachron.base.Action;
import dev.anachron.base.NodeId;
import dev.anachron.base.ShownText;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.protocol.transactions.Locks.Lock;
import dev.anachron.protocol.transactions.Locks.Mode;
import dev.anachron.protocol.transactions.Table.StoredVersion;
import dev.anachron.protocol.transactions.TransactionMessage.Committed;
import dev.anachron.protocol.transactions.TransactionMessage.Execute;
import dev.anachron.protocol.transactions.TransactionMessage.Executed;
import dev.anachron.protocol.transactions.TransactionMessage.Prepare;
import dev.anachron.protocol.transactions.TransactionMessage.Prepared;
import dev.anachron.protocol.transactions.TransactionMessage.Stopped;
import dev.anachron.protocol.transactions.TransactionRecord.Applied;
import dev.anachron.protocol.transactions.TransactionRecord.Change;
import dev.anachron.protocol.transactions.TransactionRecord.Dropped;
import dev.anachron.protocol.transactions.TransactionRecord.Voted;
import dev.anachron.protocol.transactions.TransactionRecord.Watched;
import dev.anachron.protocol.transactions.TransactionTimer.Abandoned;
import dev.anachron.protocol.transactions.TransactionTimer.Undecided;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Progress.Stage;
import dev.anachron.spi.LocalClock;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.internal.TransactionStep;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node's objects, and executes the statements of transactions on them. It takes their
 * locks, ends deadlocks, votes in two-phase commit and applies the decision. A {@link Branch} is
 * one transaction's state here, and a ticket names one attempt at a transaction.
 */
final class Participant {
    final Rules rules;
    final transient Reasons reasons;
    private final LocalClock clock;
    private final Wire wire;
    private final Inquirer inquirer;
    private final long timeoutNanos;
    final Table table;
    final Locks locks = new Locks();
    private final Conflicts conflicts;
    private final DeadlockDetector deadlocks;
    final SortedMap<TransactionKey, Branch> branches = new TreeMap<>();
    /** The latest snapshot that a transaction has read here, if clocks give the times. */
    private long latestRead;

    /** The number of branches since the participant's start. */
    private long branchCount;

    /** How a node reaches the others, and itself. */
    interface Wire {
        void send(NodeId to, TransactionMessage message, Outbox out);
    }

    /** Finds out the decision about a transaction. */
    interface Inquirer {
        void ask(Branch branch, Outbox out);
    }

    Participant(NodeContext context, Rules rules, Reasons reasons, Wire wire, Inquirer inquirer) {
        this.clock = context.clock();
        this.inquirer = inquirer;
        this.rules = rules;
        this.reasons = reasons;
        this.wire = wire;
        this.timeoutNanos = context.settings().duration("lock-timeout");
        this.table = new Table(rules.initially());
        this.conflicts = new Conflicts(rules);
        this.deadlocks = new DeadlockDetector(context.settings());
    }

    // Statements

    void execute(NodeId coordinator, Execute ask, boolean remote, Outbox out) {
        Branch branch = branches.get(ask.ticket());
        if (ask.branch() != null
                && (branch == null || !(branch.prepared || branch.id.equals(ask.branch())))) {
            refuse(coordinator, ask.ticket(), new Reason.Forgotten(), out);
            return;
        }
        if (branch == null) {
            branch = new Branch(
                    new Branch.Id(clock.nowNanos(), ++branchCount), ask.ticket(), coordinator);
            branches.put(ask.ticket(), branch);
        }
        if (branch.snapshot == Branch.NO_SNAPSHOT
                && ask.snapshot() != Branch.NO_SNAPSHOT
                && !branch.prepared) {
            branch.snapshot = rules.commonSnapshots() ? ask.snapshot() : table.latest();
            latestRead = Math.max(latestRead, branch.snapshot);
            Steps.snapshot(branch, rules, out);
        }
        if (branch.step >= ask.step() || branch.prepared) {
            return; // a copy of the message
        }
        if (remote) {
            out.setTimer(new Abandoned(ask.ticket()), 2 * timeoutNanos);
        }
        branch.step = ask.step();
        branch.statement = ask.statement();
        if (abortsBefore(branch, ask.statement(), out)) {
            return;
        }
        Lock lock = lockFor(branch, ask.statement());
        if (lock == null || locks.take(lock)) {
            perform(branch, ask.statement(), out);
        } else {
            waitFor(lock, out);
        }
    }

    private void waitFor(Lock lock, Outbox out) {
        Steps.waited(lock, locks, out);
        if (deadlocks.searchesAtOnce()) {
            endDeadlocks(lock.owner(), out);
        }
        SortedSet<TransactionKey> blockers = locks.blockersOf(lock.owner());
        if (!blockers.isEmpty()) {
            note(
                    lock.owner(),
                    new Progress.Waits(lock.target(), ShownText.of(blockers.first())),
                    out);
            reasons.waitsForLock(lock, this, out);
            deadlocks.updateTimers(locks, out);
        }
    }

    private void endDeadlocks(TransactionKey waiter, Outbox out) {
        deadlocks.victim(waiter, locks, branches).ifPresent(victim -> {
            String with = ShownText.of(locks.blockersOf(victim.ticket).first());
            Steps.victim(victim.ticket, locks, out);
            stop(victim, new Reason.Deadlock(with), out);
            endDeadlocks(waiter, out); // the waiter may be part of another cycle
        });
    }

    /**
     * Aborts a doomed transaction, or one that is not the first updater since its snapshot
     * (PostgreSQL's manual, 13.2.2).
     */
    private boolean abortsBefore(Branch branch, Statement statement, Outbox out) {
        Reason why = branch.doomed;
        if (why == null && statement.writes() && rules.writesLock()) {
            why = writeConflict(branch, statement.target());
        }
        if (why != null) {
            stop(branch, why, out);
        }
        return why != null;
    }

    private @Nullable Reason writeConflict(Branch branch, String key) {
        StoredVersion newest = table.newest(key);
        return rules.checksWrites() && newest.time() > branch.snapshot
                ? new Reason.Overtaken(key, newest.shownWriter())
                : null;
    }

    private static void note(TransactionKey ticket, Progress what, Outbox out) {
        out.note(new Fact.Progress(ticket.client(), ticket.serial(), what, Stage.RUNS));
    }

    /**
     * The lock that a statement needs (Berenson and others, table 2); null for none. With
     * snapshots, a read only waits for commits that are under way.
     */
    private @Nullable Lock lockFor(Branch branch, Statement statement) {
        String key = statement.about().orElse("");
        if (statement.writes() && rules.writesLock()) {
            return new Lock(
                    branch.ticket, key, false, rules.snapshots() ? Mode.UPDATE : Mode.EXCLUSIVE);
        } else if (!rules.readsLock() && !rules.snapshots()) {
            return null;
        }
        return statement instanceof Statement.ReadAll all
                ? new Lock(branch.ticket, all.beginning(), true, Mode.SHARED)
                : new Lock(branch.ticket, key, false, Mode.SHARED);
    }

    private void perform(Branch branch, Statement statement, Outbox out) {
        branch.statement = null;
        List<Action> actions = readAndWrite(branch, statement);
        conflicts.doom(branches.values());
        if (branch.doomed != null) {
            stop(branch, branch.doomed, out);
            return;
        }
        List<TransactionKey> unblocked = List.of();
        if (rules.snapshots() || !rules.keepsReadLocks()) {
            unblocked = locks.releaseReads(branch.ticket);
        } else if (statement instanceof Statement.ReadAll && !rules.conditionsLock()) {
            unblocked = locks.releaseCondition(branch.ticket, actions);
        }
        Steps.executed(branch.ticket, statement, actions, rules, out);
        note(branch.ticket, new Progress.Did(actions), out);
        wire.send(
                branch.coordinator,
                new Executed(branch.ticket, branch.step, branch.id, actions),
                out);
        resume(unblocked, out);
    }

    /** Executes the statements of transactions that can continue. */
    private void resume(List<TransactionKey> unblocked, Outbox out) {
        for (TransactionKey ticket : unblocked) {
            Branch branch = branches.get(ticket);
            if (branch != null
                    && branch.statement != null
                    && !abortsBefore(branch, branch.statement, out)) {
                perform(branch, branch.statement, out);
            }
        }
        deadlocks.updateTimers(locks, out);
    }

    private List<Action> readAndWrite(Branch branch, Statement statement) {
        if (statement instanceof Statement.ReadAll all) {
            branch.footprint.conditions.add(all.beginning());
            List<Action> found = new ArrayList<>();
            Stream.concat(
                            table.beginning(all.beginning()).stream(),
                            (rules.readsDirt() ? branches.values().stream() : Stream.of(branch))
                                    .flatMap(writer -> writer.values.keySet().stream())
                                    .filter(key -> key.startsWith(all.beginning())))
                    .distinct()
                    .sorted()
                    .map(key -> read(branch, key, statement))
                    // An object exists once it is written.
                    .filter(action -> !action.writer().isEmpty())
                    .forEach(found::add);
            Value count = Value.of(found.size());
            found.addFirst(new Action(Action.Kind.LOOKED, all.target(), count, 0, ""));
            return found;
        }
        String key = statement.about().orElse("");
        List<Action> actions = new ArrayList<>();
        switch (statement) {
            case Statement.Read _ -> actions.add(read(branch, key, statement));
            case Statement.Write write -> {
                Value value = Value.of(write.value());
                branch.write(Action.Kind.WRITE, key, value, value);
            }
            case Statement.Add add -> {
                actions.add(read(branch, key, statement));
                long oldNumber = actions.getFirst().value() instanceof Value.Int number
                        ? number.number()
                        : 0;
                Value value = Value.of(oldNumber + add.by());
                branch.write(Action.Kind.WRITE, key, value, value);
            }
            case Statement.Append append -> {
                Value item = Value.of(append.item());
                Value.Listing before =
                        Value.Listing.of(visibleVersion(branch, key, statement).value());
                branch.write(Action.Kind.APPEND, key, item, before.with(item));
            }
            default -> {}
        }
        if (statement.writes()) {
            actions.add(branch.writes.getLast());
        }
        return actions;
    }

    private Action read(Branch branch, String key, Statement statement) {
        Action.Kind kind =
                statement instanceof Statement.ReadAll ? Action.Kind.FOUND : Action.Kind.READ;
        branch.footprint.read.add(key);
        StoredVersion seen = visibleVersion(branch, key, statement);
        return new Action(kind, key, seen.value(), seen.number(), seen.writer());
    }

    /** The version that a transaction sees: its own; that of its snapshot; or the newest one. */
    private StoredVersion visibleVersion(Branch branch, String key, Statement statement) {
        Value ownValue = branch.values.get(key);
        if (ownValue != null) {
            return new StoredVersion(ownValue, 0, 0, branch.ticket);
        }
        if (rules.snapshots() && !(statement.writes() && rules.writesNewest())) {
            return table.at(key, branch.snapshot);
        }
        StoredVersion newest = table.newest(key);
        if (rules.readsDirt()) {
            for (Branch other : branches.values()) {
                Value uncommitted = other.values.get(key);
                if (uncommitted != null) {
                    long number = newest.number() + other.count(key);
                    return new StoredVersion(uncommitted, number, 0, other.ticket);
                }
            }
        }
        return newest;
    }

    // The end

    /** Why a transaction cannot commit here; null if it can. */
    @Nullable
    Reason against(TransactionKey ticket) {
        Branch branch = branches.get(ticket);
        if (branch == null) {
            return new Reason.Forgotten();
        }
        for (String key : branch.values.keySet()) {
            Reason why = writeConflict(branch, key);
            if (why != null) {
                return why;
            }
        }
        return rules.checksConflicts() ? conflicts.against(branch, branches.values()) : null;
    }

    /** Whether a transaction has written anything here. */
    boolean writes(TransactionKey ticket) {
        Branch branch = branches.get(ticket);
        return branch != null && !branch.writes.isEmpty();
    }

    /** Commits a transaction in which no other node takes part; returns its writes. */
    List<Action> commitHere(TransactionKey ticket, long time, Outbox out) {
        Branch branch = branches.get(ticket);
        if (branch == null) {
            return List.of();
        }
        List<Action> writes = numbered(branch);
        apply(branch, time, changes(branch), out);
        return writes;
    }

    /**
     * The first phase. After its vote a participant can commit even after a crash, and waits for
     * the decision.
     */
    void prepare(NodeId coordinator, Prepare prepare, Outbox out) {
        TransactionKey ticket = prepare.ticket();
        boolean checksReads = prepare.current();
        Branch branch = branches.get(ticket);
        if (branch != null && branch.prepared) {
            return; // a copy of the message
        }
        Reason abortReason = branch != null && branch.id.equals(prepare.branch())
                ? lockForVote(branch, checksReads)
                : new Reason.Forgotten();
        if (branch == null || abortReason != null) {
            drop(ticket, out);
            refuse(coordinator, ticket, Objects.requireNonNull(abortReason), out);
            return;
        }
        out.cancelTimer(new Abandoned(ticket));
        List<Action> writes = numbered(branch);
        if (writes.isEmpty() && !checksReads) {
            drop(ticket, out); // "read-only" vote: there is nothing left to decide here
        } else {
            branch.prepared = true;
            Steps.add(ticket, new TransactionStep.Voted(coordinator, rules.logsVotes()), out);
            if (rules.logsVotes()) {
                out.save(new Voted(ticket, coordinator, writes, changes(branch)));
                if (checksReads) {
                    out.save(new Watched(
                            ticket,
                            List.copyOf(branch.footprint.read),
                            List.copyOf(branch.footprint.conditions)));
                }
            }
            out.setTimer(new Undecided(ticket), timeoutNanos);
        }
        long after = rules.usesClocks() ? Math.max(latestRead, table.latest()) : 0;
        wire.send(coordinator, new Prepared(ticket, writes, after), out);
    }

    /**
     * Takes the locks that a vote needs. Returns why the transaction cannot commit; null if it can.
     */
    private @Nullable Reason lockForVote(Branch branch, boolean checksReads) {
        Reason why = against(branch.ticket);
        if (why == null && checksReads) {
            why = readConflict(branch);
        }
        return why != null || (lockWrites(branch) && lockReads(branch, checksReads))
                ? why
                : new Reason.Late();
    }

    /** With snapshots, only a commit that is under way keeps out readers and all other commits. */
    private boolean lockWrites(Branch branch) {
        return branch.values.keySet().stream()
                .allMatch(key ->
                        locks.takeAtOnce(new Lock(branch.ticket, key, false, Mode.EXCLUSIVE)));
    }

    /** Why the reads of a transaction are no longer current; null if they are. */
    private @Nullable Reason readConflict(Branch branch) {
        return Stream.concat(
                        branch.footprint.read.stream(),
                        branch.footprint.conditions.stream()
                                .flatMap(beginning -> table.beginning(beginning).stream()))
                .filter(key -> table.newest(key).time() > branch.snapshot)
                .findFirst()
                .map(key -> new Reason.Overtaken(key, table.newest(key).shownWriter()))
                .orElse(null);
    }

    /** Until the decision, no other transaction may change what this one has read. */
    private boolean lockReads(Branch branch, boolean checksReads) {
        return !checksReads
                || (branch.footprint.read.stream()
                                .filter(key -> !branch.values.containsKey(key))
                                .allMatch(key -> locks.takeAtOnce(
                                        new Lock(branch.ticket, key, false, Mode.SHARED)))
                        && branch.footprint.conditions.stream()
                                .allMatch(beginning -> locks.takeAtOnce(
                                        new Lock(branch.ticket, beginning, true, Mode.SHARED))));
    }

    void commit(NodeId coordinator, TransactionKey ticket, long time, Outbox out) {
        Branch branch = branches.get(ticket);
        if (branch != null && branch.prepared) {
            apply(branch, time, changes(branch), out);
        } else {
            Steps.add(ticket, new TransactionStep.CommitIgnored(), out);
        }
        if (!rules.replicates()) {
            wire.send(coordinator, new Committed(ticket), out);
        }
    }

    void abort(TransactionKey ticket, Outbox out) {
        Branch branch = branches.get(ticket);
        if (branch != null && branch.prepared) {
            out.save(new Dropped(ticket));
        }
        if (branch != null) {
            Steps.add(ticket, new TransactionStep.RolledBack(), out);
        }
        drop(ticket, out);
    }

    private void stop(Branch branch, Reason why, Outbox out) {
        drop(branch.ticket, out);
        refuse(branch.coordinator, branch.ticket, why, out);
    }

    private void refuse(NodeId coordinator, TransactionKey ticket, Reason why, Outbox out) {
        reasons.stops(coordinator, why, out);
        wire.send(coordinator, new Stopped(ticket, why), out);
    }

    private void drop(TransactionKey ticket, Outbox out) {
        if (branches.remove(ticket) != null) {
            out.cancelTimer(new Undecided(ticket));
            out.cancelTimer(new Abandoned(ticket));
            resume(locks.release(ticket), out);
        }
    }

    private void apply(Branch branch, long time, List<Change> changes, Outbox out) {
        if (Steps.areKept(out)) {
            Steps.add(branch.ticket, new TransactionStep.Applied(numbered(branch)), out);
        }
        if (!changes.isEmpty()) {
            out.save(new Applied(branch.ticket, time, changes));
        } else if (branch.prepared) {
            out.save(new Dropped(branch.ticket)); // the branch only read, but had voted
        }
        changes.forEach(change -> add(change, time, branch.ticket));
        branches.remove(branch.ticket);
        out.cancelTimer(new Undecided(branch.ticket));
        if (rules.checksConflicts()) {
            conflicts.committed(branch, time, branches.values());
        }
        resume(locks.release(branch.ticket), out);
    }

    private void add(Change change, long time, TransactionKey writer) {
        table.add(change.key(), new StoredVersion(change.value(), change.number(), time, writer));
    }

    /** The writes of a transaction, with their version numbers. */
    private List<Action> numbered(Branch branch) {
        Map<String, Long> numbers = new LinkedHashMap<>();
        List<Action> writes = new ArrayList<>();
        for (Action write : branch.writes) {
            long before =
                    numbers.getOrDefault(write.key(), table.newest(write.key()).number());
            numbers.put(write.key(), before + 1);
            writes.add(new Action(
                    write.kind(), write.key(), write.value(), before + 1, write.writer()));
        }
        return writes;
    }

    /** The last value of each object. */
    private List<Change> changes(Branch branch) {
        List<Change> changes = new ArrayList<>();
        branch.values.forEach((key, value) -> changes.add(
                new Change(key, value, table.newest(key).number() + branch.count(key))));
        return changes;
    }

    // Timers and restarts

    void onTimer(TransactionTimer.OfParticipant timer, Outbox out) {
        Branch branch = branches.get(timer.ticket());
        switch (timer) {
            case Undecided _ -> {
                if (branch != null) {
                    reasons.waitsForDecision(branch, rules.replicates(), out);
                    inquirer.ask(branch, out);
                    out.setTimer(timer, timeoutNanos);
                }
            }
            case TransactionTimer.DeadlockTimeout due -> endDeadlocks(due.ticket(), out);
            case Abandoned _ -> {
                // A replicated shard cancels this timer only when a majority has the vote.
                if (branch != null && !branch.prepared) {
                    reasons.abandons(branch, out);
                    drop(branch.ticket, out);
                }
            }
        }
    }

    /** Restores data from the disk. */
    void restore(TransactionRecord saved) {
        switch (saved) {
            case Applied applied -> {
                branches.remove(applied.ticket());
                applied.changes().forEach(change -> add(change, applied.time(), applied.ticket()));
            }
            case Dropped dropped -> branches.remove(dropped.ticket());
            case Watched watched -> {
                Branch branch = branches.get(watched.ticket());
                if (branch != null) {
                    branch.footprint.read.addAll(watched.read());
                    branch.footprint.conditions.addAll(watched.conditions());
                }
            }
            case Voted voted -> {
                Branch branch = new Branch(Branch.Id.RESTORED, voted.ticket(), voted.coordinator());
                branch.prepared = true;
                branch.writes.addAll(voted.writes());
                voted.changes().forEach(change -> branch.values.put(change.key(), change.value()));
                branches.put(voted.ticket(), branch);
            }
            default -> {}
        }
    }

    /**
     * After a restart, a participant that has voted takes its locks again and asks for the
     * decision.
     */
    void start(long latestReadBefore, Outbox out) {
        latestRead = latestReadBefore;
        for (Branch branch : branches.values()) {
            lockWrites(branch);
            lockReads(branch, rules.checksReads());
            out.setTimer(new Undecided(branch.ticket), timeoutNanos);
        }
    }
}
