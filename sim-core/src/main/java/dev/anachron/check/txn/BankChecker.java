package dev.anachron.check.txn;

import dev.anachron.base.Action;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.check.AbstractChecker;
import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.Violation;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.spi.FinalState;
import dev.anachron.subject.Promise;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The checkers for a constant total and for no overdraft, if a run's transactions only move money
 * between accounts. Each selects the reads to judge and hands them to {@link Balances}. A wrong
 * total is then traced to the transfers that caused it.
 */
public final class BankChecker extends AbstractChecker {
    /** Both promises. */
    public static final List<Checker> ALL = List.of(
            new BankChecker(
                    Promise.CONSTANT_TOTAL,
                    Balances.TOTAL_DEFINITION,
                    Balances::total,
                    BankChecker::audits),
            new BankChecker(
                    Promise.NO_OVERDRAFT,
                    Balances.COVERED_DEFINITION,
                    Balances::covered,
                    BankChecker::reads));

    /** The transactions that only read. */
    private static final Question<List<Operation>> READS =
            run -> run.history().operations().stream()
                    .filter(operation -> operation.ok()
                            && !TransactionContents.actions(operation).isEmpty()
                            && TransactionContents.actions(operation).stream()
                                    .noneMatch(action -> action.kind().writes()))
                    .toList();

    private final Function<Balances, Verdict> judgement;
    private final Function<Dossier, List<Operation>> selectReads;

    private BankChecker(
            Promise promise,
            String definition,
            Function<Balances, Verdict> judgement,
            Function<Dossier, List<Operation>> selectReads) {
        super(promise, definition);
        this.selectReads = selectReads;
        this.judgement = judgement;
    }

    @Override
    public boolean concerns(History history) {
        return isBank(history);
    }

    /** Whether every transaction takes from some accounts what it gives to others. */
    public static boolean isBank(History history) {
        boolean moves = false;
        for (Operation operation : history.operations()) {
            long sum = 0;
            for (Statement statement : TransactionContents.statements(operation)) {
                if (statement instanceof Statement.Change change) {
                    sum += change.by();
                    moves = true;
                } else if (statement instanceof Statement.Add add) {
                    sum += add.by();
                    moves = true;
                } else if (statement.writes()) {
                    return false;
                }
            }
            if (sum != 0) {
                return false;
            }
        }
        return moves;
    }

    @Override
    public Verdict judge(Dossier run) {
        return check(run);
    }

    @Override
    public Verdict check(Dossier run) {
        if (!isBank(run.history())) {
            return Verdict.unknown(
                    "This is a promise about transactions that only move something, and others were made.");
        }
        List<Operation> all = selectReads.apply(run);
        Balances balances = new Balances(balances(all, initialBalance(run)), false);
        Verdict verdict = IsolationChecker.placed(judgement.apply(balances), all::get);
        List<Evidence> reads = verdict.evidence();
        boolean wrong = promise() == Promise.CONSTANT_TOTAL && verdict.status() == Status.INVALID;
        return ProofRoles.marked(
                wrong
                        ? explained(run, verdict.reason(), reads.getLast())
                                .or(() -> explained(run, verdict.reason(), reads.getFirst()))
                                .orElse(Verdict.invalid(verdict.reason(), reads))
                        : verdict,
                wrong ? Violation.Conflict.Kind.WRONG_TOTAL : Violation.Conflict.Kind.OVERDRAFT,
                run);
    }

    /** The verdict that names the transfers behind a read's total; empty if none explain it. */
    private static Optional<Verdict> explained(Dossier run, String reason, Evidence read) {
        return new MetTransfers(run, reason, read).explained();
    }

    private static List<Operation> reads(Dossier run) {
        return run.answer(READS);
    }

    /**
     * The reads of all accounts. One that leaves out an account of a transfer may show any total.
     */
    private static List<Operation> audits(Dossier run) {
        SortedSet<String> accounts = new TreeSet<>();
        for (Operation operation : run.history().operations()) {
            TransactionContents.statements(operation).stream()
                    .filter(statement -> statement.writes() && operation.outcome() != Outcome.FAIL)
                    .forEach(statement -> accounts.add(statement.target()));
        }
        List<Operation> complete = reads(run).stream()
                .filter(read -> keys(read).containsAll(accounts))
                .toList();
        complete.stream()
                .max(Comparator.comparingInt(read -> keys(read).size()))
                .ifPresent(read -> accounts.addAll(keys(read)));
        return complete.stream()
                .filter(read -> keys(read).equals(accounts)
                        && TransactionContents.actions(read).size() == accounts.size())
                .toList();
    }

    private static SortedSet<String> keys(Operation read) {
        return TransactionContents.actions(read).stream()
                .map(Action::key)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * The balance with which all accounts began; null if it is not known, or not the same for all.
     */
    private static @Nullable Value initialBalance(Dossier run) {
        FinalState state = run.trace().aftermath().finalState();
        List<Value> first = Stream.concat(
                        state == null
                                ? Stream.empty()
                                : state.objects().values().stream()
                                        .map(FinalState.Content::initial),
                        run.history().operations().stream()
                                .flatMap(operation ->
                                        TransactionContents.actions(operation).stream())
                                .filter(action -> action.kind() == Action.Kind.READ
                                        && action.writer().isEmpty()
                                        && action.version() == 0)
                                .map(Action::value))
                .map(value -> value.equals(Value.NIL) ? Value.of(0) : value)
                .distinct()
                .toList();
        return first.size() == 1 && first.getFirst() instanceof Value.Int ? first.getFirst() : null;
    }

    private static Transactions balances(List<Operation> reads, @Nullable Value initial) {
        TransactionsBuilder builder = new TransactionsBuilder();
        if (initial != null && !reads.isEmpty()) {
            builder.values().callNothing(initial.text());
        }
        for (Operation read : reads) {
            int number = builder.call(read.process(), read.client().name(), 0);
            builder.returned(number, read.outcome());
            for (Action action : TransactionContents.actions(read)) {
                long balance = action.value() instanceof Value.Int known ? known.number() : 0;
                builder.add(
                        Transactions.Kind.READ,
                        builder.keys().of(action.key()),
                        builder.values().of(balance));
            }
        }
        return builder.build();
    }
}
