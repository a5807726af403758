package dev.anachron.histories;

import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a history whose events are maps in EDN or JSON: one after the other, or all in one vector.
 */
final class EdnHistory {
    private final Characters in;
    private final EdnReader reader;
    private final boolean json;
    private final Findings findings;

    EdnHistory(Characters in, boolean json, Findings findings) {
        this.in = in;
        this.json = json;
        this.reader = new EdnReader(in, json);
        this.findings = findings;
    }

    void readInto(Events events) throws IOException, MalformedException {
        skipNoise();
        int line = in.line();
        int column = in.column();
        boolean vector = reader.skips('[') || reader.skips('(');
        while (!findings.full() && !events.enough()) {
            skipNoise();
            if (vector && (reader.skips(']') || reader.skips(')'))) {
                vector = false;
            } else if (!takes(events)) {
                break;
            }
        }
        if (vector && !findings.full() && !events.enough()) {
            findings.add(
                    line,
                    column,
                    "the list that begins here does not end; expected ']' at the end of the file"
                            + EdnReader.CUT_OFF);
        }
    }

    /** Skips the lines of a log or terminal between events, and such text before an event. */
    private void skipNoise() throws IOException, MalformedException {
        boolean begins = in.column() == 1;
        while (true) {
            while (Character.isWhitespace(in.peek())) {
                begins |= in.read() == '\n';
            }
            if (!begins || "{#;".indexOf(in.peek()) >= 0 || in.peek() == Characters.END) {
                return;
            }
            String line = in.peek(Noise.ENOUGH);
            if (Noise.is(line)) {
                in.restOfLine();
                continue;
            }
            for (int i = Noise.beforeEvent(line); i > 0; i--) {
                in.read();
            }
            return;
        }
    }

    /** Reads the next event. After an error it continues with the next line. */
    private boolean takes(Events events) throws IOException, MalformedException {
        try {
            Edn next = reader.next();
            if (next == null) {
                return false;
            }
            if (next instanceof Edn.Fields test && test.get(":history") instanceof Edn.Vec all) {
                for (Edn event : all.items()) { // a whole test, which contains the events
                    take(event, events);
                }
            } else {
                take(next, events);
            }
        } catch (MalformedException e) {
            events.missed();
            findings.add(e);
            in.restOfLine();
        }
        return true;
    }

    private void take(Edn next, Events events) throws IOException, MalformedException {
        if (next instanceof Edn.Word word && !word.isKeyword()) {
            throw new MalformedException(
                    next.line(),
                    next.column(),
                    OperationPayload.shortened(next)
                            + " begins no event; expected a map for each operation's begin"
                            + " and end. If this line came from a log or a terminal, delete it");
        }
        if (!(next instanceof Edn.Fields map)) {
            throw OperationPayload.expected(next, "a map for each operation's begin and end");
        }
        if (json && map.get(":process") == null && logged(map) instanceof Edn.Str message) {
            Event event = LogHistory.message(message, map);
            if (event != null) {
                events.take(event);
            }
        } else {
            events.take(Event.of(json ? JsonEvent.inEdn(map) : map));
        }
    }

    /** The event in the message of a logger that writes JSON. */
    private static @Nullable Edn logged(Edn.Fields map) {
        Edn message = map.get(":message");
        return message == null ? map.get(":msg") : message;
    }
}
