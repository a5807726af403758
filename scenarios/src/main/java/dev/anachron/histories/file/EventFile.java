package dev.anachron.histories.file;

import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.Event;
import dev.anachron.histories.event.Events;
import dev.anachron.histories.event.Findings;
import dev.anachron.histories.event.Moments;
import dev.anachron.histories.event.Processes;
import dev.anachron.histories.event.Recorded;
import dev.anachron.histories.format.EdnHistory;
import dev.anachron.histories.format.LogHistory;
import dev.anachron.histories.format.Recognition;
import dev.anachron.histories.notation.ClassNotation;
import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reads the events of a history file in any layout, and gives them to a reader in their order, with
 * omitted invocations or processes filled in. As in Jepsen, the order is that of {@code :index} if
 * every event of a client has one. An index that repeats gives no order, so that of the file
 * counts.
 */
final class EventFile {
    private final Rereadable file;
    private final Recognition.Layout layout;
    private final Survey survey = new Survey();

    private boolean indexed = true;
    private boolean ascending = true;
    private boolean readTwice;

    EventFile(Rereadable file, Recognition.Layout layout) throws IOException, MalformedException {
        this.file = file;
        this.layout = layout;
        read(survey, new Findings(file.name())); // the reader that follows reports the problems
    }

    KnownOrder order() {
        return survey.order();
    }

    /**
     * Returns a reader that has taken all events. The events are kept in memory only if they must
     * be sorted.
     *
     * @param worthSorting tests the first reader, which got the events in the file's order, for
     *     whether a second, sorted reading is needed
     */
    <E extends Events> E readInto(Supplier<E> readers, Predicate<E> worthSorting, Findings findings)
            throws IOException, MalformedException {
        E events = readers.get();
        read(new Indexes(survey.completing(events, findings)), findings);
        readTwice = indexed && !ascending && worthSorting.test(events);
        if (readTwice) {
            findings.clear();
            events = readers.get();
            sortInto(events, findings);
        }
        return events;
    }

    boolean wasReadTwice() {
        return readTwice;
    }

    /** Reads the file a second time, and passes its events on sorted by {@code :index}. */
    private void sortInto(Events events, Findings findings) throws IOException, MalformedException {
        List<Event> inFile = new ArrayList<>();
        Processes processes = new Processes();
        read(inFile::add, findings);
        List<Event> sorted = new ArrayList<>(inFile);
        sorted.sort(Comparator.comparingLong(event -> event.number(":index")));
        long latest = Recorded.UNKNOWN;
        for (Event event : sorted) {
            Edn index = event.more(":index");
            if (index == null || !processes.isOfClient(event)) {
                continue;
            }
            if (event.number(":index") == latest) {
                repeated(index, inFile, findings);
                sorted = inFile;
                break;
            }
            latest = event.number(":index");
        }
        sorted.forEach(survey.completing(events, findings)::take);
    }

    /**
     * Notes a repeated index. If the times contradict the order of the file, too, no order is left.
     */
    private static void repeated(Edn index, List<Event> inFile, Findings findings) {
        long latest = 0;
        long lastIndex = Recorded.UNKNOWN;
        for (Event event : inFile) {
            long time = event.number(":time");
            long eventIndex = event.number(":index");
            long tolerated = eventIndex != Recorded.UNKNOWN && eventIndex < lastIndex
                    ? 0
                    : Moments.TOLERATED_NANOS;
            lastIndex = eventIndex;
            if (time != Recorded.UNKNOWN && latest - time > tolerated) {
                findings.add(
                        index,
                        ":index " + index.name() + " is there twice, and :time goes back in line "
                                + event.place().line()
                                + "; expected one order of events. Are these several histories in one file?");
                return;
            }
            latest = Math.max(latest, time);
        }
        findings.note(
                "Line " + index.line() + " repeats :index " + index.name()
                        + ", so the order of the file counts. If these are several histories, check each alone.");
    }

    private void read(Events events, Findings findings) throws IOException, MalformedException {
        try (InputStream in = Unpacked.of(file)) {
            Characters text = new Characters(in);
            try {
                switch (layout) {
                    case EDN -> new EdnHistory(text, false, findings).readInto(events);
                    case JSON -> new EdnHistory(text, true, findings).readInto(events);
                    case LINES -> new LogHistory(text, false, findings).readInto(events);
                    case LOG -> new LogHistory(text, true, findings).readInto(events);
                    case TIMED_LINES -> ClassNotation.readTimedLines(text, events, findings);
                    case LANES -> ClassNotation.readLanes(text, events, findings);
                    case OPERATIONS, PLUME -> throw new AssertionError("read before");
                }
            } catch (MalformedException e) {
                findings.add(e); // the rest cannot be read
            }
        }
    }

    /** Passes events on, and notes whether all have an index, and whether the indexes ascend. */
    private final class Indexes implements Events {
        private final Events next;
        private final Processes processes = new Processes();
        private long latest = Recorded.UNKNOWN;

        Indexes(Events next) {
            this.next = next;
        }

        @Override
        public void take(Event event) {
            if (processes.isOfClient(event)) {
                long index = event.number(":index");
                indexed &= index >= 0;
                ascending &= index > latest;
                latest = index;
            }
            next.take(event);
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
}
