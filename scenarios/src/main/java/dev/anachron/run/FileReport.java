package dev.anachron.run;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.txn.Transactions;
import dev.anachron.histories.Format;
import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.ReadHistory;
import dev.anachron.histories.RecordedTimes;
import dev.anachron.histories.TransactionRecords;
import dev.anachron.histories.file.ReadTransactions;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.content.HistoryReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the report of the {@code check} command from a recorded history and its verdicts. It
 * shifts the times for the charts and adds measures.
 */
public record FileReport(
        History history,
        Map<Integer, RecordedTimes> moved,
        List<FaultReport> faults,
        KnownOrder order,
        HistoryReport.Source source) {
    /**
     * A file's transactions may have any values, so their text comes from the file and not from
     * statements.
     */
    private static final Command TRANSACTION = new Command.Transaction(List.of());

    /** @param words an operation in the terms of the file */
    public static FileReport of(
            ReadHistory read, List<String> notes, Function<Operation, String> words) {
        List<String> all = new ArrayList<>(notes);
        if (read.remark() != null) {
            all.add(read.remark()
                    + (read.format() == Format.LANES
                            ? "."
                            : ", so times in verdicts only count events: 0.004 s is event 4."));
        }
        return new FileReport(
                read.history(),
                read.moved(),
                read.faults(),
                read.order(),
                new HistoryReport.Source(
                        all,
                        read.premises().sentences(),
                        read.remark() == null,
                        read.lines()::get,
                        words));
    }

    public static FileReport of(ReadTransactions read, List<String> notes) {
        Transactions transactions = read.transactions();
        List<Operation> operations = IntStream.range(0, transactions.size())
                .mapToObj(transaction ->
                        operation(transactions, transaction, read.records().call(transaction)))
                .toList();
        return new FileReport(
                new History(operations),
                read.records().moved(),
                read.records().faults(),
                read.order(),
                new HistoryReport.Source(
                        notes,
                        List.of(),
                        read.records().timed(),
                        read::line,
                        operation -> words(read, operation)));
    }

    private static Operation operation(
            Transactions all, int transaction, TransactionRecords.@Nullable Call recorded) {
        TransactionRecords.Call call =
                recorded == null ? new TransactionRecords.Call(0, 0, null, 0) : recorded;
        return new Operation(
                transaction,
                new NodeId(all.client(transaction)),
                recorded == null ? Operation.BEFORE_ALL : all.session(transaction),
                TRANSACTION,
                call.invokedNanos(),
                call.returnedNanos(),
                all.outcome(transaction),
                new Value.Actions(IntStream.range(all.first(transaction), all.end(transaction))
                        .filter(step -> all.value(step) != Transactions.UNKNOWN)
                        .mapToObj(step -> action(all, step))
                        .toList()),
                Version.NONE,
                Version.NONE,
                call.node());
    }

    /** Measures only compare values, so their numbers are enough. */
    private static Action action(Transactions all, int step) {
        int number = all.value(step);
        Value value = all.kind(step) == Transactions.Kind.READ_LIST
                ? new Value.Listing(IntStream.range(number, number + all.length(step))
                        .mapToObj(place -> Value.of(all.element(place)))
                        .toList())
                : number == Transactions.NOTHING ? Value.NIL : Value.of(number);
        Action.Kind kind = switch (all.kind(step)) {
            case WRITE -> Action.Kind.WRITE;
            case APPEND -> Action.Kind.APPEND;
            case READ, READ_LIST, READ_BY_CONDITION -> Action.Kind.READ;
        };
        return new Action(kind, all.keys().text(all.key(step)), value, 0, "unknown");
    }

    private static String words(ReadTransactions read, Operation operation) {
        Transactions all = read.transactions();
        String done = IntStream.range(all.first(operation.id()), all.end(operation.id()))
                .mapToObj(all::text)
                .collect(Collectors.joining(", "));
        return (done.isEmpty() ? read.records().words(operation.id()).orElse("transaction") : done)
                + (operation.ok() ? "" : " (" + operation.outcome().text() + ")");
    }

    /** The report with the verdicts that {@code check} has printed. */
    public HistoryReport with(
            String name,
            List<Finding> findings,
            List<Finding> deciding,
            String version,
            String command) {
        long firstNanos = LongStream.concat(
                        sent().mapToLong(Operation::invokedNanos),
                        moved.values().stream().mapToLong(RecordedTimes::invokedNanos))
                .min()
                .orElse(0);
        long lastNanos = sent().mapToLong(operation -> operation.returnedNanos() == SimTime.NEVER
                        ? operation.invokedNanos()
                        : operation.returnedNanos())
                .max()
                .orElse(0);
        // A clock that started long before the history would leave the charts nearly empty.
        long originNanos = firstNanos < 0 || firstNanos > lastNanos - firstNanos ? firstNanos : 0;

        boolean timed = source.timed() && order.realTime();
        List<String> notes = new ArrayList<>(source.notes());
        if (timed && isTooFast()) {
            notes.add(
                    "Most operations would have taken less than a microsecond, so the unit of time is probably wrong.");
        }
        if (!timed) {
            notes.add(
                    order.realTime()
                            ? "Without times, the picture shows only the order of events."
                            : "The picture shows the order of the file, which need not be that of real time.");
        } else if (originNanos != 0) {
            notes.add("Pictures and faults count time from the first call, at "
                    + SimTime.moment(originNanos) + ".");
        }
        LongUnaryOperator shift =
                source.timed() && !timed ? eventNumbers() : nanos -> nanos - originNanos;
        long endNanos = Math.max(1, shift.applyAsLong(lastNanos));
        List<NodeId> nodes = sent().flatMap(operation -> Stream.ofNullable(operation.servedBy()))
                .distinct()
                .sorted()
                .toList();
        Judged judged = ClientJudgement.measured(
                ClientJudgement.variant(name, nodes, endNanos),
                retimed(shift),
                timed ? asRecorded(shift) : Map.of(),
                faults.stream()
                        .filter(fault ->
                                fault.atNanos() <= lastNanos && fault.untilNanos() >= originNanos)
                        .map(fault -> retimed(fault, shift, lastNanos))
                        .toList(),
                findings,
                order.realTime(),
                timed);
        return new HistoryReport(
                judged,
                deciding,
                new HistoryReport.Source(
                        notes, source.premises(), timed, source.lines(), source.words()),
                version,
                command);
    }

    private boolean isTooFast() {
        long tooFast = sent().filter(
                        operation -> operation.ok() && operation.latencyNanos() < SimTime.MICRO)
                .count();
        return 2 * tooFast > sent().filter(Operation::ok).count();
    }

    private Stream<Operation> sent() {
        return history.operations().stream()
                .filter(operation -> operation.process() != Operation.BEFORE_ALL);
    }

    /** Without invocations, times show no latencies, so the events are a millisecond apart. */
    private LongUnaryOperator eventNumbers() {
        long[] times = sent().flatMapToLong(operation ->
                        LongStream.of(operation.invokedNanos(), operation.returnedNanos()))
                .sorted()
                .toArray();
        return nanos -> {
            int found = Arrays.binarySearch(times, nanos);
            return SimTime.millis(found < 0 ? -found - 1 : found);
        };
    }

    private History retimed(LongUnaryOperator shift) {
        LongUnaryOperator time = nanos -> shifted(nanos, shift);
        return new History(
                history.operations().stream()
                        .map(operation -> operation.at(
                                time.applyAsLong(operation.invokedNanos()),
                                time.applyAsLong(operation.returnedNanos())))
                        .toList(),
                new History.Circumstances(
                        false,
                        Long.MIN_VALUE,
                        time.applyAsLong(history.circumstances().finalReadsNanos())));
    }

    /** The moved operations at the times of the file, by their numbers. */
    private Map<Integer, Operation> asRecorded(LongUnaryOperator shift) {
        Map<Integer, Operation> recorded = new TreeMap<>();
        moved.forEach((id, times) -> recorded.put(
                id,
                history.operation(id)
                        .at(
                                shifted(times.invokedNanos(), shift),
                                shifted(times.returnedNanos(), shift))));
        return recorded;
    }

    private static long shifted(long nanos, LongUnaryOperator shift) {
        return nanos == SimTime.NEVER ? nanos : shift.applyAsLong(nanos);
    }

    private static FaultReport retimed(FaultReport fault, LongUnaryOperator shift, long lastNanos) {
        return new FaultReport(
                Math.max(0, shift.applyAsLong(fault.atNanos())),
                shift.applyAsLong(Math.min(lastNanos, fault.untilNanos())),
                fault.what(),
                fault.parties(),
                fault.nobody(),
                fault.effects(),
                fault.links(),
                fault.number(),
                fault.planned(),
                fault.type(),
                fault.label(),
                List.of());
    }
}
