package dev.anachron.histories.file;

import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.Completion;
import dev.anachron.histories.event.Event;
import dev.anachron.histories.event.Events;
import dev.anachron.histories.event.Findings;
import dev.anachron.histories.event.Processes;

/**
 * Finds what a history omits throughout, as bug reports and Elle's examples do: invocations or processes. For a
 * complete history, its first event is enough.
 */
final class Survey implements Events {
    private final Processes processes = new Processes();
    private boolean invocations;
    private boolean named;
    private boolean any;
    private boolean pairs = true;

    @Override
    public void take(Event event) {
        if (!processes.isOfClient(event)) {
            return;
        }
        any = true;
        invocations |= event.typeKeyword().equals(":invoke");
        named |= event.process() != null || !event.hint(":process").isEmpty();
        pairs &= event.value() instanceof Edn.Vec pair && pair.size() == 2;
    }

    @Override
    public boolean enough() {
        return invocations && named;
    }

    KnownOrder order() {
        return any ? new KnownOrder(invocations, named) : KnownOrder.ALL;
    }

    /** Passes events on with what they omit. */
    Events completing(Events next, Findings findings) {
        return order().equals(KnownOrder.ALL)
                ? next
                : new Completion(order(), pairs, next, findings);
    }
}
