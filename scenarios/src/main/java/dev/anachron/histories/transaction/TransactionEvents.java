package dev.anachron.histories.transaction;

import dev.anachron.check.txn.Transactions;
import dev.anachron.check.txn.TransactionsBuilder;
import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.TimeUnit;
import dev.anachron.histories.TransactionRecords;
import dev.anachron.histories.Workload;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.ClientNames;
import dev.anachron.histories.event.Event;
import dev.anachron.histories.event.Events;
import dev.anachron.histories.event.Findings;
import dev.anachron.histories.event.LateValues;
import dev.anachron.histories.event.Moments;
import dev.anachron.histories.event.Processes;
import dev.anachron.histories.event.Processes.Client;
import dev.anachron.histories.event.Times;
import dev.anachron.histories.event.TransactionSyntax;
import dev.anachron.history.Outcome;
import dev.anachron.text.MalformedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Combines the events of a history into transactions. Only events of unfinished
 * transactions are kept, so a long history fits into memory. The first event that shows the subject of the
 * history decides whether it has transactions.
 */
public final class TransactionEvents implements Events {
    /** The greatest number of events kept before one of them decides. */
    private static final int DOUBTFUL = 100_000;

    private final Findings findings;
    private final ClientNames clientNames;
    private final TransactionsBuilder builder = new TransactionsBuilder();
    private final Processes processes = new Processes();
    private final Workloads workloads = new Workloads();
    private final Actions actions;
    private final List<Event> doubtful = new ArrayList<>();
    private final Map<Integer, Open> open = new HashMap<>();

    private final @Nullable Workload asked;
    private @Nullable Workload workload;
    private boolean others;
    /** Whether an event could not be read. That event may be the one that another event lacks. */
    private boolean missed;

    private final Moments moments;
    private final boolean timed;
    private boolean named;
    private final EventRecords records;

    /** The times of faults decide no verdict, so their problems are not reported. */
    private final Times faultTimes;

    /** The number of the event that is being accepted, among those of clients. */
    private int place = -1;

    /** Without an order of real time, all transactions return after the last call. */
    private final List<Runnable> returns = new ArrayList<>();

    private record Open(int transaction, Event began) {}

    /**
     * Prepares the reader.
     *
     * @param asked the workload that the user named; null to recognise it
     */
    public TransactionEvents(
            @Nullable Workload asked,
            @Nullable Edn initial,
            @Nullable TimeUnit unit,
            KnownOrder order,
            Findings findings) {
        this.moments = new Moments(new Times(unit, findings), order, findings);
        this.records = new EventRecords(moments);
        this.faultTimes = new Times(unit, new Findings(""));
        this.timed = order.realTime();
        this.asked = asked;
        // single operations on lists have the same name, so the events decide
        this.workload = asked == Workload.LIST_APPEND ? null : asked;
        this.actions = new Actions(builder, initial, asked);
        this.findings = findings;
        this.clientNames = new ClientNames(findings);
    }

    @Override
    public boolean enough() {
        return others;
    }

    /** The workload of the history; null if it has no transactions. */
    public @Nullable Workload workload() {
        if (workload == null && asked == null) {
            workload = workloads.remaining();
        }
        return workload == null || others ? null : actions.specific(workload);
    }

    /** Complete after {@link #transactions}. */
    public TransactionRecords records() {
        return records;
    }

    /** Whether no event has {@code :f}. */
    public boolean unnamed() {
        return !named;
    }

    /** Whether a transaction has several operations. */
    public boolean several() {
        return actions.several();
    }

    /** All transactions. A transaction without an end may have taken effect. */
    public Transactions transactions() {
        if (workload == Workload.MONOTONIC) {
            builder.growing();
            actions.examineIncrements(doubtful);
        }
        acceptAll();
        moments.settle();
        if (!timed) {
            builder.untimed();
            returns.forEach(Runnable::run);
        }
        List<Open> left = new ArrayList<>(open.values());
        left.sort(Comparator.comparingInt(running -> running.transaction));
        for (Open running : left) {
            builder.operationsOf(running.transaction);
            add(running.began, null);
        }
        return builder.build();
    }

    @Override
    public void take(Event event) {
        if (!processes.isOfClient(event)) {
            moments.takeOfNemesis(event, faultTimes.nanos(event));
            return;
        }
        moments.take(event);
        named |= event.function() != null;
        if (!waiting()) {
            accept(event);
            return;
        }
        doubtful.add(event);
        Workload shown = workloads.shownBy(event);
        if (workload == null) {
            workload = shown;
            others = shown == null
                    ? !workloads.mayBeAny(event) || doubtful.size() > DOUBTFUL
                    : asked != null && shown != Workload.REGISTERS;
        }
        if (!waiting()) {
            acceptAll();
        }
    }

    /** Whether later events decide what the first ones mean. */
    private boolean waiting() {
        return workload == null
                || workload == Workload.MONOTONIC
                || (workload == Workload.DIRTY_READS && workloads.rows() == 0);
    }

    private void acceptAll() {
        actions.setRows(workloads.rows());
        doubtful.forEach(this::accept);
        doubtful.clear();
    }

    @Override
    public void missed() {
        missed = true;
    }

    private void accept(Event event) {
        place++;
        MalformedException problem = event.withoutProcess();
        Edn process = event.process();
        if (problem != null || process == null) {
            findings.add(Objects.requireNonNull(problem));
            missed = true;
            return;
        }
        Client client = Objects.requireNonNull(processes.client(process, event.typeKeyword()));
        if (!event.hasKnownType()) {
            findings.add(event.wrongType());
            missed = true;
        } else if (event.typeKeyword().equals(":invoke")) {
            clientNames.take(client.name(), client.number(), process.line());
            began(client, event);
        } else {
            ended(client, event.outcome(), event);
        }
    }

    private void began(Client client, Event event) {
        Open other = open.get(client.number());
        if (other != null && !missed) {
            findings.add(
                    event.place(),
                    "process " + client.name() + " begins a transaction while that of line "
                            + other.began.place().line()
                            + " is open; expected the end of that first");
            return;
        }
        announce(event);
        int line = event.place().line();
        Edn named = event.more(":client");
        int transaction = actions.ofRun() || named != null
                ? builder.call(named == null ? client.text() : named.name(), line)
                : builder.call(client.number(), client.text(), line);
        records.began(transaction, event, place);
        if (!TransactionSyntax.matches(event.value())
                && !List.of("read", "txn").contains(event.functionName())) {
            records.keepWords(transaction, event);
        }
        open.put(client.number(), new Open(transaction, event));
    }

    private void ended(Client client, Outcome outcome, Event event) {
        Open running = open.remove(client.number());
        if (running == null && missed) {
            return;
        }
        if (running == null) {
            findings.add(event.place(), client.endsNothing(event));
            return;
        }
        String begun = running.began.functionName();
        if (event.function() != null && !event.functionName().equals(begun)) {
            int line = running.began.place().line();
            findings.add(event.function(), client.endsAnother(event.functionName(), begun, line));
        }
        records.ended(running.transaction, outcome, event, place);
        if (timed) {
            returned(running, outcome, event);
        } else {
            returns.add(() -> returned(running, outcome, event));
        }
    }

    private void returned(Open running, Outcome outcome, Event event) {
        builder.returned(running.transaction, outcome);
        add(withLateValues(running.began, event), outcome == Outcome.OK ? event : null);
    }

    private Event withLateValues(Event began, Event ended) {
        Edn asked = Objects.requireNonNullElse(began.value(), began.place().nilHere());
        if (ended.value() == null || actions.ofRun() || !LateValues.lacksValue(asked)) {
            return began;
        }
        Event whole = began.withValue(LateValues.filled(asked, ended.value()));
        if (asked instanceof Edn.Nil && TransactionSyntax.matches(whole.value())) {
            announce(whole);
        }
        return whole;
    }

    private void announce(Event began) {
        try {
            actions.begins(recognised(), began);
        } catch (MalformedException e) {
            findings.add(e);
        }
    }

    private Workload recognised() {
        return workload == null ? Workload.REGISTERS : workload;
    }

    private void add(Event began, @Nullable Event ended) {
        try {
            actions.add(recognised(), began, ended);
        } catch (MalformedException e) {
            findings.add(e);
        }
    }
}
