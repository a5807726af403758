package dev.anachron.protocol.transactions;

import dev.anachron.base.Action;
import dev.anachron.base.NodeId;
import dev.anachron.base.Statement;
import dev.anachron.protocol.transactions.Locks.Lock;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.internal.AttemptId;
import dev.anachron.spi.internal.Journal;
import dev.anachron.spi.internal.TransactionStep;
import dev.anachron.spi.internal.TransactionStep.Aborted;
import dev.anachron.spi.internal.TransactionStep.Committed;
import dev.anachron.spi.internal.TransactionStep.Decision;
import dev.anachron.spi.internal.TransactionStep.Executed;
import dev.anachron.spi.internal.TransactionStep.Ground;
import dev.anachron.spi.internal.TransactionStep.Guard;
import dev.anachron.spi.internal.TransactionStep.Snapshot;
import dev.anachron.spi.internal.TransactionStep.Validation;
import dev.anachron.spi.internal.TransactionStep.Victim;
import dev.anachron.spi.internal.TransactionStep.Waited;

import java.util.Collection;
import java.util.List;

/**
 * Records what each transaction did (snapshots, statements, waits, commit or abort) in the run's
 * journal. The explanation of a run reads that journal; nothing here changes the run.
 */
final class Steps {
    private Steps() {}

    static boolean areKept(Outbox out) {
        return out instanceof Journal journal && journal.keepsSteps();
    }

    static void add(TransactionKey ticket, TransactionStep step, Outbox out) {
        if (areKept(out)) {
            ((Journal) out).add(id(ticket), step);
        }
    }

    private static AttemptId id(TransactionKey ticket) {
        return new AttemptId(ticket.client(), ticket.serial(), ticket.attempt());
    }

    static void snapshot(Running transaction, Rules rules, Outbox out) {
        if (areKept(out) && rules.commonSnapshots()) {
            add(
                    transaction.ticket,
                    new Snapshot(
                            transaction.snapshot,
                            rules.usesClocks() ? Snapshot.Source.CLOCK : Snapshot.Source.ORACLE),
                    out);
        }
    }

    static void snapshot(Branch branch, Rules rules, Outbox out) {
        if (areKept(out) && rules.snapshots() && !rules.commonSnapshots()) {
            add(branch.ticket, new Snapshot(branch.snapshot, Snapshot.Source.PARTICIPANT), out);
        }
    }

    static void executed(
            TransactionKey ticket,
            Statement statement,
            List<Action> actions,
            Rules rules,
            Outbox out) {
        if (areKept(out)) {
            add(ticket, new Executed(List.copyOf(actions), guard(statement, rules)), out);
        }
    }

    private static Guard guard(Statement statement, Rules rules) {
        if (statement.writes() && rules.writesLock()) {
            return Guard.WRITE_LOCK;
        } else if (rules.snapshots()) {
            return Guard.SNAPSHOT;
        } else if (!rules.readsLock()) {
            return rules.readsDirt() ? Guard.READ_UNCOMMITTED : Guard.READ_COMMITTED;
        } else if (!rules.keepsReadLocks()) {
            return Guard.SHORT_LOCK;
        }
        return statement instanceof Statement.ReadAll && !rules.conditionsLock()
                ? Guard.FOUND_LOCKS
                : Guard.READ_LOCK;
    }

    static void waited(Lock wanted, Locks locks, Outbox out) {
        if (!areKept(out)) {
            return;
        }
        List<TransactionKey> holders = locks.held().stream()
                .filter(wanted::conflicts)
                .map(Lock::owner)
                .distinct()
                .toList();
        Collection<TransactionKey> blockers =
                holders.isEmpty() ? locks.blockersOf(wanted.owner()) : holders;
        add(
                wanted.owner(),
                new Waited(
                        wanted.pattern(),
                        blockers.stream().map(Steps::id).toList(),
                        !holders.isEmpty()),
                out);
    }

    static void victim(TransactionKey victim, Locks locks, Outbox out) {
        if (areKept(out)) {
            add(
                    victim,
                    new Victim(locks.deadlock(victim).stream().map(Steps::id).toList()),
                    out);
        }
    }

    /** A decision to commit, for which participants may wait. */
    static void committed(
            TransactionKey ticket, long time, boolean awaited, Rules rules, Outbox out) {
        if (areKept(out)) {
            add(
                    ticket,
                    new Committed(
                            time,
                            validation(rules),
                            awaited ? decision(rules) : Decision.NOT_NEEDED),
                    out);
        }
    }

    private static Decision decision(Rules rules) {
        return rules.replicates()
                ? Decision.MAJORITY
                : rules.logsDecisions() ? Decision.LOG : Decision.MEMORY;
    }

    private static Validation validation(Rules rules) {
        if (!rules.snapshots()) {
            return Validation.ONLY_LOCKS;
        } else if (rules.checksConflicts() && !rules.remembersCommittedReaders()) {
            return Validation.RUNNING_READERS;
        } else if (rules.checksConflicts() || rules.checksReads()) {
            return Validation.READS_AND_WRITES;
        }
        return rules.checksWrites() ? Validation.WRITES : Validation.NONE;
    }

    static void aborted(Running transaction, Ground ground, Outbox out) {
        add(transaction.ticket, new Aborted(ground, "", "", List.copyOf(transaction.awaited)), out);
    }

    /** Records an abort for a reason that a participant gave. */
    static void aborted(Running transaction, Reason why, Outbox out) {
        switch (why) {
            case Reason.Overtaken(String key, String by) ->
                add(transaction.ticket, new Aborted(Ground.CHANGED, key, by, List.of()), out);
            case Reason.Dangerous(String missed) ->
                add(transaction.ticket, new Aborted(Ground.DANGEROUS, "", missed, List.of()), out);
            case Reason.Deadlock _ -> aborted(transaction, Ground.DEADLOCK, out);
            case Reason.Late _ -> aborted(transaction, Ground.LOCKED, out);
            case Reason.Forgotten _, Reason.Undecided _, Reason.NotATransaction _ ->
                aborted(transaction, Ground.FORGOTTEN, out);
        }
    }

    /**
     * Records an abort after a timeout. The timer of a shard may also end between two statements,
     * when no answer is due.
     */
    static void timedOut(Running transaction, NodeId self, List<NodeId> remoteOracle, Outbox out) {
        List<NodeId> awaited = transaction.awaited.isEmpty()
                        && (transaction.prepares || transaction.snapshot == Branch.NO_SNAPSHOT)
                ? remoteOracle
                : List.copyOf(transaction.awaited);
        String lock = !transaction.prepares && awaited.equals(List.of(self))
                ? transaction.program.get(transaction.next - 1).target()
                : "";
        add(transaction.ticket, new Aborted(Ground.TIME_OUT, lock, "", awaited), out);
    }
}
