package dev.anachron.protocol.transactions;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Statement;
import dev.anachron.base.Version;
import dev.anachron.protocol.transactions.Participant.Wire;
import dev.anachron.protocol.transactions.Register.Outcome;
import dev.anachron.protocol.transactions.TransactionMessage.Abort;
import dev.anachron.protocol.transactions.TransactionMessage.Commit;
import dev.anachron.protocol.transactions.TransactionMessage.Execute;
import dev.anachron.protocol.transactions.TransactionMessage.Executed;
import dev.anachron.protocol.transactions.TransactionMessage.GetTime;
import dev.anachron.protocol.transactions.TransactionMessage.Prepare;
import dev.anachron.protocol.transactions.TransactionMessage.Prepared;
import dev.anachron.protocol.transactions.TransactionRecord.Answered;
import dev.anachron.protocol.transactions.TransactionRecord.Decided;
import dev.anachron.protocol.transactions.TransactionRecord.Ended;
import dev.anachron.protocol.transactions.TransactionRecord.Proposed;
import dev.anachron.protocol.transactions.TransactionTimer.CommitWait;
import dev.anachron.protocol.transactions.TransactionTimer.NextStatement;
import dev.anachron.protocol.transactions.TransactionTimer.TimeIsPast;
import dev.anachron.protocol.transactions.TransactionTimer.TooLate;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Progress.Stage;
import dev.anachron.spi.LocalClock;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.internal.TransactionStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Takes clients' transactions, sends their statements to the nodes that keep the objects, and
 * decides how they end. With several participants it runs two-phase commit. It remembers answers
 * for retries, and repeats its decisions after a restart. A ticket names one attempt at a
 * transaction.
 */
final class Coordinator {
    private final NodeId self;
    private final LocalClock clock;
    private final Shares shares;
    private final Rules rules;
    private final transient Reasons reasons;
    private final Participant localParticipant;
    private final Oracle oracle;
    private final Register outcomes;
    private final Wire wire;
    private final long statementNanos;
    private final long timeoutNanos;
    private final boolean deduplicates;
    /** The current transaction of each client, which has one at a time. */
    final SortedMap<NodeId, Running> running = new TreeMap<>();
    /** The answer to each client's last transaction, for repetitions of the request. */
    private final SortedMap<NodeId, Response.Done> answers = new TreeMap<>();
    /**
     * The last request of each client that was refused as certainly without effect. No copy of it
     * may begin.
     */
    private final SortedMap<NodeId, Request> refused = new TreeMap<>();

    /**
     * After a restart, the answers to clients for transactions that a majority may have committed.
     */
    private final SortedMap<TransactionKey, Response.Done> proposed = new TreeMap<>();
    /** Committed transactions that some participants may not know to be committed. */
    final SortedMap<TransactionKey, Decision> decided = new TreeMap<>();

    /**
     * Transactions in their commit wait: decided, but with a commit time that is not yet past on
     * all clocks. Neither clients nor participants may learn of them.
     */
    private final SortedSet<TransactionKey> inCommitWait = new TreeSet<>();
    /** By client, the request that gets its answer at the end of a commit wait. */
    private final SortedMap<NodeId, Request> unanswered = new TreeMap<>();

    /** A decision to commit. */
    record Decision(long time, List<NodeId> uninformed) {}

    Coordinator(
            NodeContext context,
            Shares shares,
            Rules rules,
            Participant localParticipant,
            Oracle oracle,
            Register outcomes,
            Wire wire) {
        this.outcomes = outcomes;
        this.self = context.self();
        this.clock = context.clock();
        this.shares = shares;
        this.rules = rules;
        this.localParticipant = localParticipant;
        this.reasons = localParticipant.reasons;
        this.oracle = oracle;
        this.wire = wire;
        this.statementNanos = Math.max(1, context.settings().duration("statement"));
        this.timeoutNanos = context.settings().duration("lock-timeout");
        this.deduplicates = context.settings().flag("deduplicate");
    }

    // Statements

    void onRequest(Request request, Outbox out) {
        Response.Done last = answers.get(request.client());
        Running current = running.get(request.client());
        if (!(request.command() instanceof Command.Transaction transaction)) {
            Described why = new Reason.NotATransaction();
            out.reply(request, new Response.Refused(request.serial(), request.attempt(), why));
        } else if (last != null && isRepeatOrOlder(request, last.serial(), last.attempt())) {
            if (last.serial() == request.serial()) {
                reply(request, last, out);
            }
        } else if (current != null
                && isRepeatOrOlder(request, current.ticket.serial(), current.ticket.attempt())) {
            if (current.ticket.serial() == request.serial()) {
                current.request = request; // the answer will go to this attempt
                reasons.waitsForOthers(current, out);
            }
        } else if (isUndecided(request) || (current != null && current.proposes)) {
            reasons.refusesWhileOpen(request.client(), out);
            refuse(request, new Reason.Undecided(), out);
        } else if (!wasRefused(request)) {
            if (current != null) {
                Steps.aborted(current, TransactionStep.Ground.GIVEN_UP, out);
                abort(current, null, out); // the client has given up
            }
            begin(new Running(request, transaction, clock.nowNanos()), out);
        }
    }

    /**
     * Whether a request is no newer than the given serial and attempt. Without deduplication, each
     * attempt is a new transaction.
     */
    private boolean isRepeatOrOlder(Request request, long serial, long attempt) {
        return serial > request.serial()
                || (serial == request.serial() && (deduplicates || attempt >= request.attempt()));
    }

    private void reply(Request request, Response.Done answer, Outbox out) {
        if (inCommitWait.stream().anyMatch(ticket -> ticket.isFor(request))) {
            unanswered.put(request.client(), request);
            reasons.waitsForClocks(request.client(), out);
        } else {
            out.reply(request, request.done(answer.value(), answer.version(), answer.position()));
        }
    }

    private void refuse(Request request, Reason why, Outbox out) {
        if (!wasRefused(request)) {
            refused.put(request.client(), request);
        }
        out.reply(request, new Response.Busy(request.serial(), request.attempt(), why));
    }

    /** Whether this request, or a later one of its client, was refused. */
    private boolean wasRefused(Request request) {
        Request last = refused.get(request.client());
        return last != null
                && (last.serial() > request.serial()
                        || (last.serial() == request.serial()
                                && last.attempt() >= request.attempt()));
    }

    /** Whether an earlier attempt may have been committed, and its outcome is not known yet. */
    private boolean isUndecided(Request request) {
        return proposed.keySet().stream().anyMatch(ticket -> ticket.isFor(request));
    }

    private void begin(Running transaction, Outbox out) {
        running.put(transaction.ticket.client(), transaction);
        transaction.snapshot = rules.snapshots() ? Branch.NO_SNAPSHOT : 0;
        runNextStatement(transaction, out);
    }

    /** Takes the snapshot; false if its time has to come from another node first. */
    private boolean takeSnapshot(Running transaction, Outbox out) {
        if (oracle.isHere()) {
            transaction.snapshot = oracle.now();
            Steps.snapshot(transaction, rules, out);
            return true;
        }
        out.setTimer(new TooLate(transaction.ticket), timeoutNanos);
        reasons.waitsForTimestamp(transaction, out);
        wire.send(oracle.node(), new GetTime(transaction.ticket, false), out);
        return false;
    }

    /**
     * The node that orders commits has sent the time at which the transaction begins or commits.
     */
    void onTime(TransactionMessage.Time time, Outbox out) {
        Running transaction = find(time.ticket());
        if (transaction == null
                || transaction.prepares != time.commits()
                || !transaction.awaited.isEmpty()
                || transaction.proposes) {
            return;
        }
        out.cancelTimer(new TooLate(transaction.ticket));
        if (time.commits()) {
            commit(transaction, time.time(), out);
        } else if (transaction.snapshot == Branch.NO_SNAPSHOT) {
            transaction.snapshot = time.time();
            Steps.snapshot(transaction, rules, out);
            runNextStatement(transaction, out);
        }
    }

    private void runNextStatement(Running transaction, Outbox out) {
        while (transaction.next < transaction.program.size()) {
            Statement statement = transaction.program.get(transaction.next);
            if (transaction.snapshot == Branch.NO_SNAPSHOT
                    && rules.needsSnapshot(statement)
                    && !takeSnapshot(transaction, out)) {
                return;
            }
            transaction.next++;
            if (statement instanceof Statement.Wait wait) {
                Steps.add(transaction.ticket, new TransactionStep.Slept(wait.nanos()), out);
                out.setTimer(new NextStatement(transaction.ticket), Math.max(1, wait.nanos()));
                return;
            } else if (!(statement instanceof Statement.OnlyIf only)) {
                sendStatement(transaction, transaction.resolved(statement), out);
                return;
            } else {
                Steps.add(
                        transaction.ticket,
                        new TransactionStep.Compared(only, transaction.sum()),
                        out);
                if (!only.allows(transaction.sum())) {
                    break;
                }
            }
        }
        end(transaction, out);
    }

    private void sendStatement(Running transaction, Statement statement, Outbox out) {
        List<NodeId> keepers =
                statement.about().map(key -> List.of(shares.keeper(key))).orElse(shares.nodes());
        if (rules.statementsTimeOut()) {
            out.setTimer(new TooLate(transaction.ticket), timeoutNanos);
        }
        transaction.awaited.addAll(keepers);
        for (NodeId keeper : keepers) {
            transaction.participants.add(keeper);
            wire.send(
                    keeper,
                    new Execute(
                            transaction.ticket,
                            transaction.next,
                            transaction.branches.get(keeper),
                            transaction.snapshot,
                            statement),
                    out);
        }
        waitsForOthers(transaction, out);
    }

    /**
     * Notes the wait, unless this node's own participant, which answers at once, has ended the
     * transaction.
     */
    private void waitsForOthers(Running transaction, Outbox out) {
        if (find(transaction.ticket) != null) {
            reasons.waitsForOthers(transaction, out);
        }
    }

    void onExecuted(NodeId from, Executed executed, Outbox out) {
        Running transaction = find(executed.ticket());
        if (transaction != null
                && !transaction.prepares
                && executed.step() == transaction.next
                && transaction.awaited.remove(from)) {
            transaction.branches.put(from, executed.branch());
            transaction.did(executed.actions());
            if (transaction.awaited.isEmpty()) {
                out.cancelTimer(new TooLate(transaction.ticket));
                out.setTimer(new NextStatement(transaction.ticket), statementNanos);
            }
        }
    }

    // The end

    private void end(Running transaction, Outbox out) {
        boolean alone = transaction.participants.stream().allMatch(self::equals);
        if (!alone
                || (rules.snapshots() && !oracle.isAlone())
                || (rules.usesClocks() && transaction.writes())) {
            prepare(transaction, out);
            return;
        }
        Reason abortReason = transaction.participants.isEmpty()
                ? null
                : localParticipant.against(transaction.ticket);
        if (abortReason != null) {
            reasons.aborts(transaction, abortReason, out);
            abort(transaction, abortReason, out);
            return;
        }
        boolean writes = localParticipant.writes(transaction.ticket);
        long time = writes && rules.snapshots() ? oracle.next(0, out) : oracle.now();
        Steps.committed(transaction.ticket, time, false, rules, out);
        transaction.number(localParticipant.commitHere(transaction.ticket, time, out));
        answer(transaction, out);
    }

    /** Two-phase commit: first all participants vote. */
    private void prepare(Running transaction, Outbox out) {
        transaction.prepares = true;
        Steps.add(
                transaction.ticket,
                new TransactionStep.Prepared(List.copyOf(transaction.participants)),
                out);
        transaction.awaited.addAll(transaction.participants);
        out.setTimer(new TooLate(transaction.ticket), timeoutNanos);
        for (NodeId participant : List.copyOf(transaction.participants)) {
            boolean checksReads = rules.checksReads() && transaction.writes();
            Branch.Id branch = Objects.requireNonNull(transaction.branches.get(participant));
            wire.send(participant, new Prepare(transaction.ticket, branch, checksReads), out);
        }
        waitsForOthers(transaction, out);
    }

    void onPrepared(NodeId from, Prepared vote, Outbox out) {
        Running transaction = find(vote.ticket());
        if (transaction == null || !transaction.prepares || !transaction.awaited.remove(from)) {
            return;
        }
        transaction.number(vote.writes());
        transaction.after = Math.max(transaction.after, vote.after());
        if (!vote.writes().isEmpty() || (rules.checksReads() && transaction.writes())) {
            transaction.writers.add(from);
        }
        if (!transaction.awaited.isEmpty()) {
            return;
        }
        if (transaction.writers.isEmpty() || !rules.snapshots()) {
            commit(transaction, 0, out);
        } else if (rules.waitsForClocks() && !rules.overlapsCommitWait()) {
            reasons.waitsForClocks(transaction.ticket.client(), out);
            long time = oracle.next(transaction.after, out);
            out.cancelTimer(new TooLate(transaction.ticket));
            long waitNanos = Math.max(1, oracle.untilPast(time));
            Steps.add(transaction.ticket, new TransactionStep.CommitWait(waitNanos), out);
            out.setTimer(new TimeIsPast(transaction.ticket, time), waitNanos);
        } else if (oracle.isHere()) {
            commit(transaction, oracle.next(transaction.after, out), out);
        } else {
            reasons.waitsForTimestamp(transaction, out);
            wire.send(oracle.node(), new GetTime(transaction.ticket, true), out);
        }
    }

    /** The second phase. The transaction is committed as soon as the decision is on the disk. */
    private void commit(Running transaction, long time, Outbox out) {
        out.cancelTimer(new TooLate(transaction.ticket));
        List<NodeId> writers = List.copyOf(transaction.writers);
        if (rules.replicates() && !writers.isEmpty()) {
            transaction.proposes = true;
            out.save(new Proposed(transaction.ticket, done(transaction)));
            out.setTimer(new TooLate(transaction.ticket), timeoutNanos);
            outcomes.propose(transaction.ticket, new Outcome(true, time), out);
            waitsForOthers(transaction, out);
            return;
        }
        Steps.committed(transaction.ticket, time, !writers.isEmpty(), rules, out);
        if (!writers.isEmpty()) {
            decided.put(transaction.ticket, new Decision(time, new ArrayList<>(writers)));
            if (rules.logsDecisions()) {
                out.save(new Decided(transaction.ticket, time, writers));
            }
            beginCommitWait(transaction.ticket, time, out);
        }
        answer(transaction, out);
        announce(transaction.ticket, out);
    }

    private void beginCommitWait(TransactionKey ticket, long time, Outbox out) {
        if (rules.overlapsCommitWait() && oracle.untilPast(time) > 0) {
            long waitNanos = oracle.untilPast(time);
            Steps.add(ticket, new TransactionStep.CommitWait(waitNanos), out);
            inCommitWait.add(ticket);
            out.setTimer(new CommitWait(ticket), waitNanos);
        }
    }

    private void endCommitWait(TransactionKey ticket, Outbox out) {
        if (!inCommitWait.remove(ticket)) {
            return; // the timer is from an earlier term
        }
        Request request = unanswered.remove(ticket.client());
        Response.Done answer = answers.get(ticket.client());
        if (request != null && answer != null && answer.serial() == request.serial()) {
            reply(request, answer, out);
        }
        announce(ticket, out);
    }

    /** Sends a decision to commit to the participants that may lack it. */
    private void announce(TransactionKey ticket, Outbox out) {
        Decision decision = decided.get(ticket);
        if (decision != null && !inCommitWait.contains(ticket)) {
            List.copyOf(decision.uninformed())
                    .forEach(writer -> wire.send(writer, new Commit(ticket, decision.time()), out));
        }
    }

    private static Response.Done done(Running transaction) {
        return transaction.request.done(transaction.result(), Version.NONE, Version.NONE);
    }

    /** A majority has accepted an outcome. Others than the coordinator may have proposed it. */
    void settled(TransactionKey ticket, Outcome outcome, Outbox out) {
        Running transaction = find(ticket);
        Response.Done answer = proposed.remove(ticket);
        out.cancelTimer(new TooLate(ticket));
        if (transaction != null && outcome.commits()) {
            answer(transaction, out);
        } else if (transaction != null) {
            reasons.abortsByMajority(transaction, out);
            abort(transaction, new Reason.Late(), out);
        } else if (answer != null && outcome.commits()) {
            answers.put(ticket.client(), answer);
            out.save(new Answered(ticket.client(), answer));
        }
    }

    private void answer(Running transaction, Outbox out) {
        running.remove(transaction.ticket.client());
        Response.Done done = done(transaction);
        Decision waitingDecision =
                inCommitWait.contains(transaction.ticket) ? decided.get(transaction.ticket) : null;
        committed(
                transaction.ticket.client(),
                done,
                waitingDecision == null ? 0 : oracle.untilPast(waitingDecision.time()),
                out);
        answers.put(transaction.ticket.client(), done);
        if (rules.logsDecisions()) {
            out.save(new Answered(transaction.ticket.client(), done));
        }
        reply(transaction.request, done, out);
    }

    static void committed(NodeId client, Response.Done answer, long waitNanos, Outbox out) {
        out.note(new Fact.Progress(
                client,
                answer.serial(),
                new Progress.Committed(),
                Stage.COMMITTED,
                answer.value(),
                waitNanos));
    }

    void onCommitted(NodeId from, TransactionKey ticket, Outbox out) {
        Decision decision = decided.get(ticket);
        if (decision != null
                && decision.uninformed().remove(from)
                && decision.uninformed().isEmpty()) {
            decided.remove(ticket);
            out.save(new Ended(ticket));
        }
    }

    /**
     * A participant cannot continue. Before the decision, one such participant is enough for an
     * abort.
     */
    void onStopped(TransactionKey ticket, Reason why, Outbox out) {
        Running transaction = find(ticket);
        if (transaction != null && !transaction.proposes) {
            reasons.aborts(transaction, why, out);
            abort(transaction, why, out);
        }
    }

    /**
     * Gives a transaction up; its client may try again.
     *
     * @param why null if the client does not wait for it any more
     */
    private void abort(Running transaction, @Nullable Reason why, Outbox out) {
        running.remove(transaction.ticket.client());
        out.cancelTimer(new TooLate(transaction.ticket));
        out.cancelTimer(new NextStatement(transaction.ticket));
        if (why != null) {
            out.note(new Fact.Progress(
                    transaction.ticket.client(),
                    transaction.ticket.serial(),
                    new Progress.Aborted(why),
                    Stage.ABORTED));
            refuse(transaction.request, why, out);
        }
        transaction.participants.forEach(
                participant -> wire.send(participant, new Abort(transaction.ticket), out));
    }

    /**
     * A participant has voted and does not know the decision. Presumed abort (Mohan, Lindsay and
     * Obermarck, 1986): a transaction that the coordinator does not know was aborted.
     */
    void onInquire(NodeId from, TransactionKey ticket, Outbox out) {
        if (inCommitWait.contains(ticket)) {
            return;
        }
        Decision decision = decided.get(ticket);
        if (decision != null) {
            wire.send(from, new Commit(ticket, decision.time()), out);
        } else if (find(ticket) == null) {
            Steps.add(ticket, new TransactionStep.PresumedAbort(from), out);
            wire.send(from, new Abort(ticket), out);
        }
    }

    // Timers and restarts

    void onTimer(TransactionTimer.OfCoordinator timer, Outbox out) {
        TransactionKey ticket = timer.ticket();
        Running transaction = find(ticket);
        switch (timer) {
            case CommitWait _ -> endCommitWait(ticket, out);
            case NextStatement _ -> {
                if (transaction != null) {
                    runNextStatement(transaction, out);
                }
            }
            case TimeIsPast past -> {
                if (transaction != null) {
                    commit(transaction, past.time(), out);
                }
            }
            case TooLate _ -> {
                if (proposed.containsKey(ticket) || (transaction != null && transaction.proposes)) {
                    findOutcome(ticket, out);
                } else if (transaction != null) {
                    reasons.abortsLate(transaction, out);
                    abort(transaction, new Reason.Late(), out);
                }
            }
        }
    }

    /** Asks a majority for an outcome until there is one. */
    private void findOutcome(TransactionKey ticket, Outbox out) {
        out.setTimer(new TooLate(ticket), timeoutNanos);
        outcomes.find(ticket, out);
    }

    private @Nullable Running find(TransactionKey ticket) {
        Running transaction = running.get(ticket.client());
        return transaction != null && transaction.ticket.equals(ticket) ? transaction : null;
    }

    /** Restores data from the disk. */
    void restore(TransactionRecord saved) {
        switch (saved) {
            case Answered answered -> {
                answers.put(answered.client(), answered.answer());
                proposed.keySet().removeIf(ticket -> ticket.client().equals(answered.client()));
            }
            case Proposed entry -> proposed.put(entry.ticket(), entry.answer());
            case Decided entry ->
                decided.put(
                        entry.ticket(),
                        new Decision(entry.time(), new ArrayList<>(entry.participants())));
            case Ended ended -> decided.remove(ended.ticket());
            default -> {}
        }
    }

    /**
     * After a restart, sends known decisions to participants that may lack them, and finds out the
     * others.
     */
    void start(Outbox out) {
        List.copyOf(proposed.keySet()).forEach(ticket -> findOutcome(ticket, out));
        new TreeMap<>(decided).forEach((ticket, decision) -> {
            beginCommitWait(ticket, decision.time(), out);
            announce(ticket, out);
        });
    }
}
