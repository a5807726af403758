package dev.anachron.histories.file;

import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.Event;
import dev.anachron.histories.event.Events;
import dev.anachron.histories.event.Findings;
import dev.anachron.histories.event.Moments;
import dev.anachron.histories.event.Processes;
import dev.anachron.histories.event.Recorded;
import dev.anachron.histories.format.Recognition;
import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Reads the events of a file in their order, with what they omit. As in Jepsen, the order is that of {@code :index}
 * if every event of a client has one. An index that repeats gives no order, so that of the file counts.
 */
final class EventFile {
    private final Rereadable file;
    private final Recognition.Layout layout;
    private final Survey survey;

    private boolean indexed = true;
    private boolean ascending = true;

    EventFile(Rereadable file, Recognition.Layout layout) throws IOException, MalformedException {
        this.file = file;
        this.layout = layout;
        this.survey = Survey.of(file, layout);
    }

    KnownOrder order() {
        return survey.order();
    }

    /** Reads the events in the order of the file, and keeps none. */
    void readInto(Events events, Findings findings) throws IOException, MalformedException {
        read(new Indexes(survey.completing(events, findings)), findings);
    }

    /** Whether the events that were read may belong into another order. */
    boolean otherOrder() {
        return indexed && !ascending;
    }

    /** Reads the file a second time, since only now its order is known to be another one. */
    void sortInto(Events events, Findings findings) throws IOException, MalformedException {
        List<Event> inFile = new ArrayList<>();
        Processes processes = new Processes();
        read(inFile::add, findings);
        List<Event> sorted = new ArrayList<>(inFile);
        sorted.sort(Comparator.comparingLong(event -> event.number(":index")));
        long latest = Recorded.UNKNOWN;
        for (Event event : sorted) {
            Edn index = event.more(":index");
            if (index == null || !ofClient(event, processes)) {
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

    /** Notes a repeated index. If the times contradict the order of the file, too, no order is left. */
    private static void repeated(Edn index, List<Event> inFile, Findings findings) {
        long latest = 0;
        long lastIndex = Recorded.UNKNOWN;
        for (Event event : inFile) {
            long time = event.number(":time");
            long own = event.number(":index");
            long tolerated =
                    own != Recorded.UNKNOWN && own < lastIndex ? 0 : Moments.TOLERATED_NANOS;
            lastIndex = own;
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

    private static boolean ofClient(Event event, Processes processes) {
        Edn process = event.process();
        return process == null || processes.client(process, event.typeKeyword()) != null;
    }

    private void read(Events events, Findings findings) throws IOException, MalformedException {
        try (InputStream in = Unpacked.of(file)) {
            HistoryFile.readInto(events, layout, new Characters(in), findings);
        }
    }

    /** Passes events on, and follows their indexes. */
    private final class Indexes implements Events {
        private final Events next;
        private final Processes processes = new Processes();
        private long latest = Recorded.UNKNOWN;

        Indexes(Events next) {
            this.next = next;
        }

        @Override
        public void take(Event event) {
            if (ofClient(event, processes)) {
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
