package dev.anachron.histories;

import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Passes events on in the order of the file, and tells whether {@code :index} gives another one. As
 * in Jepsen, an index counts only if every event of a client has one.
 */
final class ByIndex implements Events {
    private final TransactionEvents next;
    private boolean indexed = true;
    private boolean ascending = true;
    private long latest = -1;

    ByIndex(TransactionEvents next) {
        this.next = next;
    }

    @Override
    public void take(Event event) {
        if (next.concerns(event)) {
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

    /** Whether the events belong into another order than that of the file. */
    boolean otherOrder() {
        return indexed && !ascending;
    }

    /** Reads a file a second time, since only now its order is known to be another one. */
    static void readInto(
            Events events, Rereadable file, Recognition.Layout layout, Findings findings) {
        Sorting sorting = new Sorting();
        try (InputStream in = Unpacked.of(file)) {
            HistoryFile.readInto(sorting, layout, new Characters(in), findings);
            sorting.passTo(events);
        } catch (IOException e) {
            findings.add(0, 0, "cannot be read a second time; expected a file");
        } catch (MalformedException e) {
            findings.add(e);
        }
    }

    /** Keeps all events until they can be sorted. */
    private static final class Sorting implements Events {
        private final List<Event> events = new ArrayList<>();

        @Override
        public void take(Event event) {
            events.add(event);
        }

        /** Passes the events on in the order of their indexes. */
        void passTo(Events next) throws MalformedException {
            events.sort(Comparator.comparingLong(event -> event.number(":index")));
            long latest = Recorded.UNKNOWN;
            for (Event event : events) {
                long index = event.number(":index");
                Edn place = event.more(":index");
                if (index == latest && place != null && index != Recorded.UNKNOWN) {
                    throw twice(place.line(), place.column(), index);
                }
                latest = index;
                next.take(event);
            }
        }
    }

    /** The message about two events with the same index. */
    static MalformedException twice(int line, int column, long index) {
        return new MalformedException(
                line,
                column,
                ":index " + index
                        + " is there twice; expected another one for each event."
                        + " Are these several histories in one file?");
    }
}
