package dev.anachron.histories.file;

import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.Completion;
import dev.anachron.histories.event.Event;
import dev.anachron.histories.event.Events;
import dev.anachron.histories.event.Findings;
import dev.anachron.histories.event.Processes;
import dev.anachron.histories.format.Recognition;
import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;

import java.io.IOException;
import java.io.InputStream;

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

    private Survey() {}

    /** Examines a file. The problems are left to the reader that follows. */
    static Survey of(Rereadable file, Recognition.Layout layout)
            throws IOException, MalformedException {
        Survey survey = new Survey();
        try (InputStream in = Unpacked.of(file)) {
            HistoryFile.readInto(survey, layout, new Characters(in), new Findings(file.name()));
        }
        return survey;
    }

    @Override
    public void take(Event event) {
        Edn process = event.process();
        String type = event.typeKeyword();
        if (process != null && processes.client(process, type) == null) {
            return;
        }
        any = true;
        invocations |= type.equals(":invoke");
        named |= process != null || !event.hint(":process").isEmpty();
        pairs &= event.value() instanceof Edn.Vec pair && pair.items().size() == 2;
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
