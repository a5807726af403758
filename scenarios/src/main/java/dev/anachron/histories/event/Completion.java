package dev.anachron.histories.event;

import dev.anachron.histories.Function;
import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.edn.Edn;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Fills in what a history omits, and passes the events on: an invocation before each result, or a
 * process of its own for each operation. The order that this makes up must not be judged;
 * {@link KnownOrder} says which one is real.
 */
public final class Completion implements Events {
    private final KnownOrder order;

    /** Whether all values are Jepsen's independent tuples, so that a read names its object. */
    private final boolean tuples;

    private final Events next;
    private final Findings findings;
    private final List<Event> openInvocations = new ArrayList<>();
    private int nextProcess;

    public Completion(KnownOrder order, boolean tuples, Events next, Findings findings) {
        this.order = order;
        this.tuples = tuples;
        this.next = next;
        this.findings = findings;
        if (!order.realTime()) {
            findings.note("It has only results, so the order of real time is not known.");
        }
        if (!order.processes()) {
            findings.note("It has no :process; each operation has one of its own here.");
        }
    }

    @Override
    public void take(Event event) {
        if (!order.processes() && event.process() != null) {
            next.take(event); // the nemesis
        } else if (!event.hasKnownType()) {
            next.take(withAnyProcess(event)); // the next reader reports it
        } else if (!order.realTime()) {
            Event result = withAnyProcess(event);
            if (!isNemesis(result)) {
                next.take(invocation(result));
            }
            next.take(result);
        } else if (event.typeKeyword().equals(":invoke")) {
            Event invocation = withAnyProcess(event);
            openInvocations.add(invocation);
            next.take(invocation);
        } else {
            end(event);
        }
    }

    /** Whether an event is a remark of a process that is no client, and so has no invocation. */
    private static boolean isNemesis(Event event) {
        Edn process = event.process();
        return process != null
                && !(process instanceof Edn.Num)
                && event.typeKeyword().equals(":info")
                && Function.of(event.functionName()) == null
                && !event.functionName().equals("transfer");
    }

    /** The event with a new process, if the history has none. */
    private Event withAnyProcess(Event event) {
        Edn place = event.place();
        return order.processes()
                ? event
                : event.withProcess(new Edn.Num(nextProcess++, place.line(), place.column()));
    }

    private Event invocation(Event result) {
        Edn place = result.place();
        Function function = Function.of(result.functionName());
        boolean answer = function != null
                && function != Function.TRANSACTION
                && function.answers()
                && !tuples
                && !TransactionSyntax.matches(result.value());
        return new Event(
                result.process(),
                place.wordHere(":invoke"),
                result.function(),
                answer ? null : result.value(),
                null,
                result.fields(),
                place,
                result.loggedNanos());
    }

    /**
     * Ends the only open operation, or the only one that fits. A guess could make up an order of
     * real time.
     */
    private void end(Event event) {
        List<Event> fitting = openInvocations.size() == 1
                ? openInvocations
                : openInvocations.stream()
                        .filter(candidate -> fits(candidate, event))
                        .limit(2)
                        .toList();
        if (fitting.size() == 1) {
            Event invocation = fitting.get(0);
            openInvocations.remove(invocation);
            next.take(event.withProcess(invocation.process()));
            return;
        }
        findings.add(
                event.place(),
                fitting.isEmpty()
                        ? "this ends no open operation; expected its :invoke before, and :process in both"
                        : "this may end the operation of line "
                                + fitting.get(0).place().line()
                                + " or that of line " + fitting.get(1).place().line()
                                + "; expected :process in every event");
        next.missed();
    }

    private static boolean fits(Event invocation, Event end) {
        return invocation.functionName().equals(end.functionName())
                && fits(invocation.more(":key"), end.more(":key"))
                && fits(invocation.value(), end.value());
    }

    /** Whether an answer repeats what was asked. Nil matches any value. */
    private static boolean fits(@Nullable Edn asked, @Nullable Edn answered) {
        if (asked == null
                || answered == null
                || asked instanceof Edn.Nil
                || answered instanceof Edn.Nil) {
            return true;
        }
        if (asked instanceof Edn.Vec some && answered instanceof Edn.Vec all) {
            boolean fits = some.size() <= all.size();
            for (int i = 0; fits && i < some.size(); i++) {
                fits = fits(some.get(i), all.get(i));
            }
            return fits;
        }
        return asked.canonical().equals(answered.canonical());
    }

    @Override
    public void missed() {
        next.missed();
    }

    @Override
    public boolean enough() {
        return next.enough();
    }
}
