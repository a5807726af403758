package dev.anachron.histories.file;

import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.Completion;
import dev.anachron.histories.event.Event;
import dev.anachron.histories.event.Events;
import dev.anachron.histories.event.Findings;
import dev.anachron.histories.event.Processes;

/**
 * Scans a history to find out whether it omits all invocations or all processes, as bug reports and
 * Elle's examples do. A complete one needs only one event.
 */
final class Survey implements Events {
    private final Processes processes = new Processes();
    private boolean hasInvocations;
    private boolean hasProcesses;
    private boolean hasEvents;
    private boolean allTuples = true;

    @Override
    public void take(Event event) {
        if (!processes.isOfClient(event)) {
            return;
        }
        hasEvents = true;
        hasInvocations |= event.typeKeyword().equals(":invoke");
        hasProcesses |= event.process() != null || !event.hint(":process").isEmpty();
        allTuples &= event.value() instanceof Edn.Vec pair && pair.size() == 2;
    }

    @Override
    public boolean enough() {
        return hasInvocations && hasProcesses;
    }

    KnownOrder order() {
        return hasEvents ? new KnownOrder(hasInvocations, hasProcesses) : KnownOrder.ALL;
    }

    /** Wraps a reader so that it gets the events with the omitted parts filled in. */
    Events completing(Events next, Findings findings) {
        return order().equals(KnownOrder.ALL)
                ? next
                : new Completion(order(), allTuples, next, findings);
    }
}
