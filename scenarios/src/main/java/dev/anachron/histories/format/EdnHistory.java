package dev.anachron.histories.format;

import dev.anachron.histories.Limits;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.edn.EdnReader;
import dev.anachron.histories.event.Event;
import dev.anachron.histories.event.Events;
import dev.anachron.histories.event.FieldNames;
import dev.anachron.histories.event.Findings;
import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a history whose events are maps in EDN or JSON: one after the other, all in one vector, or
 * in Clojure code that defines them. It skips the lines of a log between them, and reports misspelt
 * fields.
 */
public final class EdnHistory {
    /** The beginning of code in Clojure, such as {@code (def h [...])}. */
    private static final Pattern CODE = Pattern.compile("\\([a-z]");

    private final Characters in;
    private final EdnReader reader;
    private final boolean json;
    private final Findings findings;
    private final FieldNames names;
    private final LogClock clock = new LogClock();
    private final SkippedEvents skippedEvents = new SkippedEvents();

    /** Whether some text could not be read, which may have had the end of the list. */
    private boolean skippedText;

    /** Whether code has defined a history. */
    private boolean defined;

    public EdnHistory(Characters in, boolean json, Findings findings) {
        this.in = in;
        this.json = json;
        this.reader = new EdnReader(in, json);
        this.findings = findings;
        this.names = FieldNames.ofEvents(findings);
    }

    public void readInto(Events events) throws IOException, MalformedException {
        skipNoise();
        int line = in.line();
        int column = in.column();
        boolean vector =
                reader.skips('[') || (!CODE.matcher(in.peek(2)).lookingAt() && reader.skips('('));
        while (!findings.full() && !events.enough()) {
            skipNoise();
            if (vector && (reader.skips(']') || reader.skips(')'))) {
                vector = false;
            } else if (!takeNext(events)) {
                break;
            }
        }
        skippedEvents.end(findings);
        if (vector && !skippedText && !findings.full() && !events.enough()) {
            findings.add(
                    line,
                    column,
                    "the list that begins here does not end; expected ']' at the end of the file"
                            + EdnReader.CUT_OFF);
        }
    }

    /** Skips the lines of a log or terminal between events, and such text before an event. */
    private void skipNoise() throws IOException {
        boolean atLineStart = in.column() == 1;
        while (true) {
            while (Character.isWhitespace(in.peek())) {
                atLineStart |= in.read() == '\n';
            }
            if (!atLineStart || "{#;".indexOf(in.peek()) >= 0 || in.peek() == Characters.END) {
                return;
            }
            String line = in.peek(Noise.ENOUGH);
            if (Noise.is(line)) {
                skippedEvents.take(line, in.line());
                Limits.skipLine(in);
                continue;
            }
            for (int i = Noise.beforeEvent(line); i > 0; i--) {
                in.read();
            }
            return;
        }
    }

    /**
     * Reads the next event; false at the end of the file. After an error it continues with the next
     * line.
     */
    private boolean takeNext(Events events) throws IOException, MalformedException {
        Edn next = null;
        try {
            next = reader.next();
            if (next == null) {
                return false;
            }
            for (Edn event : eventsIn(next)) {
                take(event, events);
            }
        } catch (MalformedException e) {
            events.missed();
            findings.add(e);
            if (!(next instanceof Edn.Fields)) {
                skippedText = true;
                Limits.skipLine(in);
            }
        }
        return true;
    }

    /** The events in a value: itself, the history of a whole test, or the one that code defines. */
    private List<Edn> eventsIn(Edn value) throws MalformedException {
        if (value instanceof Edn.Fields test && test.get(":history") instanceof Edn.Vec all) {
            return all.items();
        }
        if (!isCode(value)) {
            return List.of(value);
        }
        List<Edn> events = new ArrayList<>();
        collect(value, events);
        return List.copyOf(events);
    }

    private boolean isCode(Edn value) {
        return !json
                && value instanceof Edn.Vec form
                && !form.items().isEmpty()
                && form.items().getFirst() instanceof Edn.Word name
                && !name.isKeyword();
    }

    private void collect(Edn code, List<Edn> events) throws MalformedException {
        if (!(code instanceof Edn.Vec form)) {
            return;
        }
        if (form.items().stream()
                .noneMatch(item -> item instanceof Edn.Fields map && map.get(":type") != null)) {
            for (Edn item : form.items()) {
                collect(item, events);
            }
            return;
        }
        if (isCode(form) || defined) {
            throw form.wrong(
                    "this code has events outside of one list; expected a single history, as in (def h [...])");
        }
        defined = true;
        events.addAll(form.items());
    }

    /**
     * The map with its misspelt fields as they were meant, so that each causes only one message.
     */
    private Edn.Fields corrected(Edn.Fields map) {
        Edn.Fields corrected = map;
        for (int i = 0; i < map.size(); i++) {
            if (map.key(i) instanceof Edn.Word key && key.isKeyword()) {
                String meant = names.meant(
                        key.name(),
                        name -> map.get(":" + name) != null,
                        json ? "" : ":",
                        key.line(),
                        key::column);
                if (meant != null) {
                    List<Edn> entries = new ArrayList<>(corrected.entries());
                    entries.set(2 * i, key.wordHere(":" + meant));
                    corrected = new Edn.Fields(entries, map.line(), map.column());
                }
            }
        }
        return corrected;
    }

    private void take(Edn next, Events events) throws IOException, MalformedException {
        if (next instanceof Edn.Word word && !word.isKeyword()) {
            String indent = " ".repeat(Math.min(word.column() - 1, Noise.ENOUGH));
            MalformedException prefix =
                    Noise.prefix(indent + word.word() + in.peek(Noise.ENOUGH), word.line());
            if (prefix != null) {
                throw prefix;
            }
            throw next.wrong(Edn.shortened(next)
                    + " begins no event; expected a map for each operation's begin"
                    + " and end. If this line came from a log or a terminal, delete it");
        }
        if (!(next instanceof Edn.Fields map)) {
            throw Edn.expected(next, "a map for each operation's begin and end");
        }
        if (json && map.get(":process") == null && logged(map) instanceof Edn.Str message) {
            Event event = LogHistory.message(message, map, clock);
            if (event != null) {
                events.take(event);
            } else {
                skippedEvents.take(message.string(), map.line());
            }
        } else {
            events.take(Event.of(corrected(json ? JsonEvent.inEdn(map) : map)));
        }
    }

    /** The event in the message of a logger that writes JSON. */
    private static @Nullable Edn logged(Edn.Fields map) {
        Edn message = map.get(":message");
        return message == null ? map.get(":msg") : message;
    }
}
