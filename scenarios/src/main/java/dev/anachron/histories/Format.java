package dev.anachron.histories;

import java.util.List;
import java.util.stream.Stream;

/** The formats of histories. */
public enum Format {
    /** One EDN map per event, alone or in a vector; or the lines of Jepsen's older logs. */
    JEPSEN("jepsen", "as Jepsen writes it"),
    /**
     * EDN maps with {@code :key} and without times, as in Porcupine's tests of a key-value store.
     */
    PORCUPINE_KV("porcupine-kv", "Porcupine's key-value text"),
    /** {@code history.jsonl}, or a result folder with one. */
    ANACHRON("anachron", "Anachron's JSON lines"),
    /** A line for each read and write, as Plume and AWDIT read it. */
    PLUME("plume", "Plume's text"),
    /** {@code c1 write x=1 from 0 to 9 ms}. */
    LINES("lines", "a line per operation"),
    /** {@code P1: W(x)a} or {@code C1: |--Wx1--|}. */
    LANES("lanes", "a lane per process"),
    /** Recognised by the content. */
    AUTO("auto", "whatever the content says");

    private final String text;
    private final String title;

    Format(String text, String title) {
        this.text = text;
        this.title = title;
    }

    /** The name for the command line. */
    public String text() {
        return text;
    }

    /** The description for messages. */
    public String title() {
        return title;
    }

    /** Whether the format is one of the notations that people write in class. */
    public boolean fromClass() {
        return this == LINES || this == LANES;
    }

    /** The names for the command line. */
    public static List<String> names() {
        return Stream.of(values()).map(Format::text).toList();
    }
}
