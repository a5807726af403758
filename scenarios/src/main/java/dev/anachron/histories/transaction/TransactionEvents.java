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
 * Pairs the events of a history into transactions. Only events of unfinished transactions are kept,
 * so a long history fits into memory. The first events are held back until one shows the
 * {@link Workload}, or shows that the history has no transactions.
 */
public final class TransactionEvents implements Events {
    /** If this many events show no workload, the history has no transactions. */
    private static final int MAX_HELD_BACK = 100_000;

    private final Findings findings;
    private final ClientNames clientNames;
    private final TransactionsBuilder builder = new TransactionsBuilder();
    private final Processes processes = new Processes();
    private final Workloads workloads = new Workloads();
    private final Actions actions;
    private final List<Event> heldBack = new ArrayList<>();
    private final Map<Integer, Open> open = new HashMap<>();

    private final @Nullable Workload requested;
    private @Nullable Workload workload;
    private boolean noTransactions;
    /** Whether an event could not be read. That event may be the one that another event lacks. */
    private boolean missed;

    private final Moments moments;
    private final boolean timed;
    private boolean hasFunctions;
    private final EventRecords records;

    /** The times of faults decide no verdict, so their problems are not reported. */
    private final Times faultTimes;

    /** The number of the event that is being accepted, among those of clients. */
    private int eventNumber = -1;

    /** Without an order of real time, all transactions return after the last call. */
    private final List<Runnable> deferredReturns = new ArrayList<>();

    private record Open(int transaction, Event began) {}

    /**
     * Prepares the reader.
     *
     * @param requested the workload that the user named; null to recognise it
     */
    public TransactionEvents(
            @Nullable Workload requested,
            @Nullable Edn initial,
            @Nullable TimeUnit unit,
            KnownOrder order,
            Findings findings) {
        this.moments = new Moments(new Times(unit, findings), order, findings);
        this.records = new EventRecords(moments);
        this.faultTimes = new Times(unit, new Findings(""));
        this.timed = order.realTime();
        this.requested = requested;
        // single operations on lists have the same name, so the events decide
        this.workload = requested == Workload.LIST_APPEND ? null : requested;
        this.actions = new Actions(builder, initial, requested);
        this.findings = findings;
        this.clientNames = new ClientNames(findings);
    }

    @Override
    public boolean enough() {
        return noTransactions;
    }

    /** The workload of the history; null if it has no transactions. */
    public @Nullable Workload workload() {
        if (workload == null && requested == null) {
            workload = workloads.remaining();
        }
        return workload == null || noTransactions ? null : actions.specific(workload);
    }

    /** Complete after {@link #transactions}. */
    public TransactionRecords records() {
        return records;
    }

    /** Whether no event has {@code :f}. */
    public boolean unnamed() {
        return !hasFunctions;
    }

    /** Whether a transaction has several operations. */
    public boolean several() {
        return actions.several();
    }

    /** All transactions. A transaction without an end may have taken effect. */
    public Transactions transactions() {
        if (workload == Workload.MONOTONIC) {
            builder.growing();
            actions.examineIncrements(heldBack);
        }
        acceptAll();
        moments.settle();
        if (!timed) {
            builder.untimed();
            deferredReturns.forEach(Runnable::run);
        }
        List<Open> unfinished = new ArrayList<>(open.values());
        unfinished.sort(Comparator.comparingInt(running -> running.transaction));
        for (Open running : unfinished) {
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
        hasFunctions |= event.function() != null;
        if (!waiting()) {
            accept(event);
            return;
        }
        heldBack.add(event);
        Workload shown = workloads.shownBy(event);
        if (workload == null) {
            workload = shown;
            noTransactions = shown == null
                    ? !workloads.mayBeAny(event) || heldBack.size() > MAX_HELD_BACK
                    : requested != null && shown != Workload.REGISTERS;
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
        heldBack.forEach(this::accept);
        heldBack.clear();
    }

    @Override
    public void missed() {
        missed = true;
    }

    private void accept(Event event) {
        eventNumber++;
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
        records.began(transaction, event, eventNumber);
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
        String invokedName = running.began.functionName();
        if (event.function() != null && !event.functionName().equals(invokedName)) {
            int line = running.began.place().line();
            findings.add(
                    event.function(), client.endsAnother(event.functionName(), invokedName, line));
        }
        records.ended(running.transaction, outcome, event, eventNumber);
        if (timed) {
            returned(running, outcome, event);
        } else {
            deferredReturns.add(() -> returned(running, outcome, event));
        }
    }

    private void returned(Open running, Outcome outcome, Event event) {
        builder.returned(running.transaction, outcome);
        add(withLateValues(running.began, event), outcome == Outcome.OK ? event : null);
    }

    private Event withLateValues(Event began, Event ended) {
        Edn argument = Objects.requireNonNullElse(began.value(), began.place().nilHere());
        if (ended.value() == null || actions.ofRun() || !LateValues.lacksValue(argument)) {
            return began;
        }
        Event whole = began.withValue(LateValues.filled(argument, ended.value()));
        if (argument instanceof Edn.Nil && TransactionSyntax.matches(whole.value())) {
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
