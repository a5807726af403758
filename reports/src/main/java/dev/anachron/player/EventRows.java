package dev.anachron.player;

import dev.anachron.base.NodeId;
import dev.anachron.player.Film.Events;
import dev.anachron.player.Film.Messages;
import dev.anachron.player.Film.Window;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Completed;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Invoked;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Records the events within a film's windows as the columns of {@link Film.Events}, and their
 * messages as those of {@link Film.Messages}.
 */
final class EventRows {
    private final WordTable words;
    private final ToIntFunction<NodeId> partyNumber;
    /** The numbers of the faults in the trace, in the order of their rows. */
    private final List<Integer> faults;

    /** The number of each party, by its name in the trace. */
    private final Map<String, Integer> parties = new LinkedHashMap<>();

    private final MessageRows messages;
    private final Column at = new Column();
    private final Column kind = new Column();
    private final Column party = new Column();
    private final Column text = new Column();
    private final Column link = new Column();
    private final Column stops = new Column();

    EventRows(WordTable words, ToIntFunction<NodeId> partyNumber, List<Integer> faults) {
        this.words = words;
        this.partyNumber = partyNumber;
        this.faults = faults;
        this.messages = new MessageRows(words, partyNumber);
    }

    void read(dev.anachron.trace.Events events, List<Window> windows) {
        long number = 0;
        int windowIndex = 0;
        for (TraceEvent event : events) {
            while (windowIndex < windows.size() && number >= end(windows.get(windowIndex))) {
                windowIndex++;
            }
            if (windowIndex == windows.size() && !messages.hasRowUnderWay()) {
                break;
            }
            boolean inWindow = windowIndex < windows.size()
                    && number >= windows.get(windowIndex).firstEvent();
            int row = messages.row(event, inWindow);
            if (inWindow) {
                add(event, row);
            }
            number++;
        }
    }

    private static long end(Window window) {
        return window.firstEvent() + window.events();
    }

    private void add(TraceEvent event, int message) {
        if (event instanceof ProcessChanged changed && stops(changed.change())) {
            stops.add(at.size());
        }
        at.add(event.atNanos());
        kind.add(FilmRecorder.KINDS.indexOf(event.kind()));
        party.add(party(event));
        text.add(message >= 0 ? WordTable.NONE : words.number(event.shownText()));
        link.add(message >= 0 ? message : link(event));
    }

    private static boolean stops(ProcessChanged.Change change) {
        return switch (change) {
            case CRASHED, PAUSED, REFUSED -> true;
            case RESTARTED, RESUMED -> false;
        };
    }

    private int party(TraceEvent event) {
        if (event instanceof FaultChanged) {
            return WordTable.NONE;
        }
        if (event instanceof Dropped dropped) {
            return partyNumber.applyAsInt(dropped.to());
        }
        return parties.computeIfAbsent(
                event.place(), name -> partyNumber.applyAsInt(new NodeId(name)));
    }

    private int link(TraceEvent event) {
        return switch (event) {
            case Invoked invoked -> invoked.operation();
            case Completed completed -> completed.operation();
            case FaultChanged changed -> faults.indexOf(changed.fault());
            default -> WordTable.NONE;
        };
    }

    Events events() {
        return new Events(
                at.numbers().differences(),
                kind.numbers(),
                party.numbers(),
                text.numbers(),
                link.numbers(),
                stops.numbers());
    }

    Messages messages() {
        return messages.rows();
    }
}
