package dev.anachron.result;

import dev.anachron.base.Command;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.base.Value.Text;
import dev.anachron.check.Dossier;
import dev.anachron.check.txn.Attempt;
import dev.anachron.check.txn.MicroOperation;
import dev.anachron.check.txn.Recorded;
import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Completed;
import dev.anachron.trace.TraceEvent.Invoked;

import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes {@code history.edn} for a run with transactions, in the format of Elle, with the values
 * that clients were told: {@code :f :txn, :value [[:r "a" [1 2]] [:append "a" 3] [:w "b" 5]]}.
 *
 * <p>Additional keys are {@code :client} for the session; {@code :did} for the answer as the
 * transcript shows it; {@code :write-ids} for the write that each operation made or read, with a
 * list for a list and 0 for an initial value; {@code :by-condition} for the places of reads by a
 * condition; {@code :implied-reads} for the key, value and id of what a transaction without an
 * answer must have read; and in the first line {@code :ids-in-order} if the ids follow the store's
 * versions.
 *
 * <p>If the store aborted a transaction and its client got no answer, it ends with {@code :fail}
 * and {@code :error :no-answer}. If others saw writes of an attempt that was aborted and tried
 * again, that attempt is a failed transaction of a process of its own. So their reads are aborted
 * reads here, too.
 *
 * <p>An attempt that was retried has {@code :error :aborted}.
 */
final class TransactionsEdn {
    private static final String CONDITION_NOTE = """
            ; Elle has no reads by a condition, so "read p*" is written as a read of each object whose name begins with p.
            ; :by-condition has their places. A tool that ignores it takes a phantom (G2) for a write skew (G2-item).
            """;

    private final Run run;
    private final Writer out;
    private final boolean ordered;
    /** By operation, its last attempt and then the earlier ones. */
    private final Map<Integer, List<Attempt>> attempts;
    /** Transactions without an answer that were aborted, and whose end is not written yet. */
    private final SortedSet<Integer> aborted;

    /** The process of the next aborted attempt. */
    private int process;

    private long index;
    private long nowNanos;

    private TransactionsEdn(Run run, Writer out) {
        this.run = run;
        this.out = out;
        Recorded recorded = Recorded.of(new Dossier(run.history(), run.trace()));
        this.ordered = recorded.ordered();
        this.attempts = recorded.attempts().stream()
                .collect(Collectors.groupingBy(
                        attempt -> attempt.operation().id(), TreeMap::new, Collectors.toList()));
        this.aborted = Recorded.aborted(run.history(), run.trace());
        this.process = 1
                + run.history().operations().stream()
                        .mapToInt(Operation::process)
                        .max()
                        .orElse(0);
    }

    /** The content of the file. */
    static Content of(Run run) {
        return Content.lines(out -> new TransactionsEdn(run, out).write());
    }

    private void write() throws IOException {
        if (run.history().operations().stream().anyMatch(TransactionsEdn::readsByCondition)) {
            out.append(CONDITION_NOTE);
        }
        for (TraceEvent event : run.trace().events()) {
            nowNanos = event.atNanos();
            if (event instanceof Invoked invoked) {
                invoked(run.history().operations().get(invoked.operation()));
            } else if (event instanceof Completed completed) {
                completed(
                        run.history().operations().get(completed.operation()), completed.outcome());
            }
        }
        for (int operationId : List.copyOf(aborted)) {
            completed(run.history().operations().get(operationId), "info");
        }
    }

    private static boolean readsByCondition(Operation operation) {
        return operation.command() instanceof Command.Transaction transaction
                && transaction.statements().stream().anyMatch(Statement.ReadAll.class::isInstance);
    }

    private List<Attempt> attempts(Operation operation) {
        return Objects.requireNonNull(attempts.get(operation.id()));
    }

    private void invoked(Operation operation) throws IOException {
        for (Attempt attempt : attempts(operation)) {
            if (attempt.earlier()) {
                line(attempt, process, "invoke", "");
                line(attempt, process, "fail", ", :error :aborted");
                process++;
            } else {
                line(attempt, operation.process(), "invoke", "");
            }
        }
    }

    private void completed(Operation operation, String outcome) throws IOException {
        boolean failed = aborted.remove(operation.id());
        line(
                attempts(operation).getFirst(),
                operation.process(),
                failed ? "fail" : outcome,
                outcome.equals("ok")
                        ? ", :did " + Text.quoted(operation.value().text())
                        : failed ? ", :error :no-answer" : "");
    }

    private void line(Attempt attempt, int process, String type, String extraKeys)
            throws IOException {
        List<MicroOperation> micros = attempt.micros();
        boolean answered = type.equals("ok");
        out.append("{:index ").append(Long.toString(index));
        out.append(", :time ").append(Long.toString(nowNanos));
        out.append(", :process ").append(Integer.toString(process));
        out.append(", :type :").append(type).append(", :f :txn, :value ");
        out.append(vector(micros.stream().map(micro -> text(micro, answered))));
        out.append(", :client ").append(Text.quoted(attempt.operation().client().name()));
        out.append(extraKeys).append(", :write-ids ");
        out.append(vector(micros.stream().map(micro -> ids(micro, answered))));
        List<String> byCondition = IntStream.range(0, micros.size())
                .filter(i -> micros.get(i).kind() == Kind.READ_BY_CONDITION)
                .mapToObj(Integer::toString)
                .toList();
        if (answered && !byCondition.isEmpty()) {
            out.append(", :by-condition ").append(vector(byCondition.stream()));
        }
        if (!attempt.implied().isEmpty()) {
            out.append(", :implied-reads ")
                    .append(vector(attempt.implied().stream()
                            .map(read -> vector(Stream.of(
                                    Text.quoted(read.key()),
                                    text(read.value()),
                                    ids(read, true))))));
        }
        out.append(index == 0 && ordered ? ", :ids-in-order true}\n" : "}\n");
        index++;
    }

    private static String text(MicroOperation micro, boolean answered) {
        String function = switch (micro.kind()) {
            case WRITE -> ":w";
            case APPEND -> ":append";
            case READ, READ_LIST, READ_BY_CONDITION -> ":r";
        };
        String value = answered || micro.kind().writes() ? text(micro.value()) : "nil";
        return "[" + function + " " + Text.quoted(micro.key()) + " " + value + "]";
    }

    private static String text(Value value) {
        return value instanceof Value.Listing list
                ? vector(list.values().stream().map(TransactionsEdn::text))
                : value.text();
    }

    private static String ids(MicroOperation micro, boolean answered) {
        if (!answered && !micro.kind().writes()) {
            return "nil";
        }
        Stream<String> ids = micro.writes().stream().map(write -> Integer.toString(write.id()));
        return micro.value() instanceof Value.Listing
                ? vector(ids)
                : ids.findFirst().orElse("0");
    }

    private static String vector(Stream<String> items) {
        return items.collect(Collectors.joining(" ", "[", "]"));
    }
}
