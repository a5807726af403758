package dev.anachron.load.section;

import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.scenario.Caption;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects the {@code note:} of steps, faults and moments. */
public final class CaptionsReader {
    static final String KEY = "note";
    private static final int LONGEST = 300;

    private final List<Caption> captions = new ArrayList<>();

    /** Adds the note of a step, a fault or a moment, if it has one. */
    void read(Fields fields, long atNanos, int step) {
        String text = fields.read(KEY, CaptionsReader::text, "");
        if (!text.isEmpty()) {
            captions.add(new Caption(atNanos, step, text));
        }
    }

    /** Returns all notes in order of time. */
    public List<Caption> captions() {
        return captions.stream()
                .sorted(Comparator.comparingLong(Caption::atNanos))
                .toList();
    }

    private static String text(String written) throws Malformed {
        String text = SlidesReader.oneLine(written);
        if (text.length() > LONGEST) {
            throw new Malformed(
                    "a note of " + text.length() + " characters; expected at most " + LONGEST);
        }
        return text;
    }
}
