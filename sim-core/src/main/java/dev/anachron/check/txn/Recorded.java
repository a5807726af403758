package dev.anachron.check.txn;

import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Progress.Stage;
import dev.anachron.spi.FinalState;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Converts the history of a run into the {@link Transactions} that {@link IsolationJudge} takes,
 * each value with the write that explains it. It also finds out from the trace which unanswered
 * transactions were aborted.
 */
public final class Recorded {
    private final Attempts attempts;
    /** The attempts by the numbers of their transactions. */
    private final List<Attempt> called = new ArrayList<>();

    private final TransactionsBuilder builder = new TransactionsBuilder();
    private final Transactions transactions;

    private Recorded(History history) {
        this.attempts = new Attempts(history);
        this.transactions = build(attempts.all());
    }

    /** The transactions of a run. */
    public static Recorded of(Dossier run) {
        return new Recorded(resolved(run.history(), aborted(run.history(), run.trace())));
    }

    /** The transactions of a history that was stored without its trace. */
    public static Transactions of(History history) {
        return new Recorded(history).transactions;
    }

    /**
     * The ids of the transactions whose clients got no answer, but which the trace shows to be
     * aborted.
     */
    public static SortedSet<Integer> aborted(History history, Trace trace) {
        SortedSet<Integer> aborted = new TreeSet<>();
        if (!TransactionContents.areTransactions(history)) {
            return aborted;
        }
        Set<String> committed = new LinkedHashSet<>(committed(trace));
        FinalState state = trace.aftermath().finalState();
        if (state != null) { // a coordinator may have crashed before it could note the commit
            state.objects()
                    .values()
                    .forEach(object -> object.writers()
                            .forEach(writer -> committed.add(TransactionNames.ofAttempt(writer))));
        }
        if (committed.isEmpty()) {
            return aborted; // without any known commit, nothing can be concluded
        }
        TransactionNames.of(history).forEach((name, operation) -> {
            if (operation.outcome() == Outcome.INFO && !committed.contains(name)) {
                aborted.add(operation.id());
            }
        });
        return aborted;
    }

    /**
     * The names of the transactions that committed, in the order in which they did; empty without a
     * trace.
     */
    public static List<String> committed(Trace trace) {
        return trace.of(Noted.class)
                .flatMap(noted -> noted.fact() instanceof Fact.Progress progress
                                && progress.stage() == Stage.COMMITTED
                        ? Stream.of(TransactionNames.of(progress.client(), progress.serial()))
                        : Stream.empty())
                .toList();
    }

    /** A history in which these transactions had no effect. */
    public static History resolved(History history, SortedSet<Integer> aborted) {
        return aborted.isEmpty()
                ? history
                : history.with(history.operations().stream()
                        .map(operation ->
                                aborted.contains(operation.id()) ? failed(operation) : operation)
                        .toList());
    }

    private static Operation failed(Operation operation) {
        return operation.part(operation.command(), Outcome.FAIL, operation.value());
    }

    /** A call or a return. */
    private record Moment(long atNanos, boolean returns, int attempt) {}

    private Transactions build(List<Attempt> all) {
        List<Moment> moments = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Operation operation = all.get(i).operation();
            moments.add(new Moment(operation.invokedNanos(), false, i));
            if (all.get(i).outcome() != Outcome.INFO) {
                moments.add(new Moment(operation.returnedNanos(), true, i));
            }
        }
        // What returns in the instant of another one's call does not come before it.
        moments.sort(Comparator.comparingLong(Moment::atNanos)
                .thenComparing(Moment::returns)
                .thenComparingInt(Moment::attempt));
        int[] numbers = new int[all.size()];
        for (Moment moment : moments) {
            Attempt attempt = all.get(moment.attempt);
            if (moment.returns) {
                builder.returned(numbers[moment.attempt], attempt.outcome());
                attempt.micros.forEach(this::add);
            } else {
                called.add(attempt);
                Operation operation = attempt.operation();
                numbers[moment.attempt] =
                        builder.call(operation.client().name(), operation.id() + 1);
            }
        }
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).outcome() == Outcome.INFO) {
                builder.operationsOf(numbers[i]);
                for (MicroOperation read : all.get(i).implied) {
                    builder.knownToHaveRead();
                    add(read);
                }
                all.get(i).micros.forEach(this::add);
            }
        }
        builder.ofRun(attempts.ordered());
        attempts.guessed().forEach(key -> builder.guessed.set(builder.keys().of(key)));
        return builder.build();
    }

    private void add(MicroOperation micro) {
        int key = builder.keys().of(micro.key());
        if (micro.value() instanceof Value.Listing) {
            int[] items = micro.writes().stream().mapToInt(this::value).toArray();
            builder.addList(micro.kind(), key, items, items.length);
        } else if (!micro.writes().isEmpty()) {
            builder.add(micro.kind(), key, value(micro.writes().getFirst()));
        } else {
            if (!micro.value().equals(Value.NIL)) {
                builder.values().callNothing(micro.value().text());
            }
            builder.add(micro.kind(), key, Transactions.NOTHING);
        }
    }

    private int value(Write write) {
        if (write.name == Transactions.NOTHING) {
            write.name = builder.values().ofWrite(write.id, write.value.text());
        }
        return write.name;
    }

    /** The last attempt of each transaction by the id of its operation, and then earlier ones. */
    public List<Attempt> attempts() {
        return List.copyOf(attempts.all());
    }

    /** Whether the store's versions put the writes of each object into one order. */
    public boolean ordered() {
        return attempts.ordered();
    }

    Transactions transactions() {
        return transactions;
    }

    /** The operation behind a transaction. */
    Operation operation(int transaction) {
        return called.get(transaction).operation();
    }
}
