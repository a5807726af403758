package dev.anachron.histories.event;

import dev.anachron.histories.Function;
import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.TimeUnit;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.Processes.Client;
import dev.anachron.history.History.Circumstances;
import dev.anachron.history.Outcome;
import dev.anachron.observation.FaultReport;
import dev.anachron.text.MalformedException;
import dev.anachron.text.Nearest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Pairs a history's events into {@link Recorded} operations, and reports those that do not pair. An
 * invocation ends with the next event of the same process. A process has one operation at a time. A
 * process may continue after an {@code :info}, as jepsen.history allows; then the outcome of the
 * earlier operation stays unknown.
 */
public final class Pairing implements Events {
    private final Findings findings;
    private final ClientNames clientNames;
    private final List<Recorded> operations = new ArrayList<>();
    private final Processes processes = new Processes();
    private final Map<Client, Recorded> open = new HashMap<>();

    /** Processes whose current operation is of an unknown kind. */
    private final Set<Client> inUnknownOperation = new HashSet<>();

    /** Processes that have begun an operation. */
    private final Set<Client> seen = new HashSet<>();

    /** Invocations without {@code :value}, whose ends may still have it. */
    private final Map<Recorded, Event> withoutValue = new LinkedHashMap<>();

    private boolean eventMissed;

    private final Set<String> reportedNames = new HashSet<>();
    private final Moments moments;
    private long lastFaultNanos = Circumstances.UNKNOWN.lastFaultNanos();
    private boolean leaderless;

    private final Times times;

    public Pairing(@Nullable TimeUnit unit, KnownOrder order, Findings findings) {
        this.times = new Times(unit, findings);
        this.moments = new Moments(times, order, findings);
        this.findings = findings;
        this.clientNames = new ClientNames(findings);
    }

    /**
     * The operations in the order of their beginnings. An operation without an end may have taken
     * effect.
     */
    public List<Recorded> operations() {
        moments.settle(operations);
        withoutValue.forEach(this::reportNoValue);
        LateValues.fill(operations, findings);
        return operations;
    }

    /** The recorded faults, after {@link #operations}. */
    public List<FaultReport> faults() {
        return moments.faults();
    }

    /** The properties of the whole run, as far as the history has them. */
    public Circumstances circumstances() {
        return new Circumstances(
                leaderless,
                remark() == null ? lastFaultNanos : Circumstances.UNKNOWN.lastFaultNanos());
    }

    /** The reason why the times of the file are not used; null if they are. */
    public @Nullable String remark() {
        return moments.remark();
    }

    /** An event could not be read. If another event seems to be missing, this may be the one. */
    @Override
    public void missed() {
        eventMissed = true;
    }

    @Override
    public void take(Event event) {
        MalformedException problem = event.withoutProcess();
        if (problem != null) {
            findings.add(problem);
        }
        Edn name = event.process();
        if (event.type() == null) {
            findings.add(event.wrongType());
        }
        if (name == null || problem != null || event.type() == null) {
            eventMissed = true;
            return;
        }
        String type = event.typeKeyword();
        Client process = processes.client(name, type);
        if (process == null) {
            long nanos = times.nanos(event);
            moments.takeOfNemesis(event, nanos);
            if (nanos != Recorded.UNKNOWN) {
                lastFaultNanos = Math.max(lastFaultNanos, nanos);
            }
            return; // the nemesis, or another process that is not a client
        }
        if (!event.hasKnownType()) {
            findings.add(event.wrongType());
            eventMissed = true;
            return;
        }
        int eventNumber = moments.take(event);
        if (type.equals(":invoke")) {
            invoked(process, event, eventNumber);
        } else {
            completed(process, event, eventNumber);
        }
    }

    private void invoked(Client process, Event event, int eventNumber) {
        if (seen.add(process)) {
            clientNames.take(process.name(), process.number(), event.place().line());
        }
        boolean unnamed = event.isUnnamedTransaction();
        Function function = unnamed ? Function.TRANSACTION : function(event);
        Edn name = unnamed ? event.place() : event.function();
        if (function == null || name == null) {
            inUnknownOperation.add(process);
            return;
        }
        Recorded other = open.get(process);
        if (other != null && !eventMissed) {
            findings.add(
                    event.place(),
                    "process " + process.name() + " invokes :" + function.text() + " while its :"
                            + other.function.text() + " of line " + other.place.line()
                            + " is open; expected the end of that first");
            return;
        }
        Recorded operation = new Recorded(process, function, event, name, eventNumber);
        if (function.needsArgument() && event.value() == null) {
            if (event.hint(":value").isEmpty()) {
                withoutValue.put(operation, event);
            } else {
                reportNoValue(operation, event);
            }
        }
        operations.add(operation);
        leaderless |= event.more(":leaderless") != null;
        open.put(process, operation);
    }

    private void reportNoValue(Recorded operation, Event invocation) {
        reportNoValue(invocation, "the argument of the :" + operation.function.text());
    }

    private void reportNoValue(Event event, String expected) {
        findings.add(
                event.place(), "this has no :value; expected " + expected + event.hint(":value"));
    }

    private void completed(Client process, Event event, int eventNumber) {
        Recorded operation = open.remove(process);
        if (operation == null && (eventMissed || inUnknownOperation.remove(process))) {
            return;
        }
        if (operation == null) {
            findings.add(
                    event.place(),
                    process.endsNothing(event)
                            + (seen.contains(process)
                                    ? ""
                                    : ". Was the beginning cut off? Take the whole file"));
            return;
        }
        Function function = event.function() == null ? operation.function : function(event);
        if (function != null && function != operation.function) {
            String invokedName = operation.function.text();
            findings.add(
                    event.place(),
                    process.endsAnother(function.text(), invokedName, operation.place.line()));
        }
        operation.outcome = event.outcome();
        operation.returnedNanos = eventNumber;
        operation.result = event.value();
        operation.error = event.error();
        Event invocation = withoutValue.remove(operation);
        if (invocation != null
                && LateValues.filled(operation.argument, event.value()) instanceof Edn.Nil) {
            reportNoValue(operation, invocation);
        }
        if (operation.outcome == Outcome.OK
                && operation.function.answers()
                && event.value() == null) {
            reportNoValue(event, "the result of the :" + operation.function.text());
        }
        operation.last |= Recorded.last(event);
        operation.returned = event.more(":returned");
        operation.answeredKey = event.more(":key");
        operation.version = event.more(":version");
        operation.node = event.node() == null ? operation.node : event.node();
    }

    private @Nullable Function function(Event event) {
        Edn name = event.function();
        if (name == null) {
            findings.add(event.place(), event.lacks(":f"));
            return null;
        }
        Function function = Function.of(name.name());
        if (function == null && reportedNames.add(name.name())) {
            String other = Function.ofOthers(name.name());
            findings.add(
                    name,
                    other != null
                            ? other
                            : "unknown :f " + name.text()
                                    + Nearest.expectation(name.name(), Function.names()));
        }
        return function;
    }
}
