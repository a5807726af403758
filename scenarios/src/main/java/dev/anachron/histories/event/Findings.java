package dev.anachron.histories.event;

import dev.anachron.histories.IllFormedHistoryException;
import dev.anachron.histories.edn.Edn;
import dev.anachron.load.yaml.Problem;
import dev.anachron.text.MalformedException;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Collects the problems of a history up to a limit, so that reading can continue after each, and
 * the notes on how the history was understood.
 */
public final class Findings {
    /** The greatest number of problems. With this many, most are consequences of a single one. */
    static final int AT_MOST = 20;

    private final String file;
    private final List<Problem> found = new ArrayList<>();

    private final Set<String> notes = new LinkedHashSet<>();

    public Findings(String file) {
        this.file = file;
    }

    public void add(Edn place, String text) {
        add(place.line(), place.column(), text);
    }

    public void add(MalformedException malformed) {
        add(malformed.line(), malformed.column(), malformed.what());
    }

    public void add(int line, int column, String text) {
        if (!full()) {
            found.add(new Problem(file, line, column, text));
        }
    }

    /** Notes how the history was understood, if the user might expect something else. */
    public void note(String sentence) {
        if (notes.size() < AT_MOST) {
            notes.add(sentence);
        }
    }

    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Forgets everything, for a second reading of the file. */
    public void clear() {
        found.clear();
        notes.clear();
    }

    /** Whether the limit is reached. */
    public boolean full() {
        return found.size() == AT_MOST;
    }

    public void throwIfAny() throws IllFormedHistoryException {
        if (found.isEmpty()) {
            return;
        }
        List<Problem> problems = new ArrayList<>(found);
        problems.sort(Comparator.comparingInt(Problem::line).thenComparingInt(Problem::column));
        if (full()) {
            problems.add(
                    new Problem(file, 0, 0, "only the first " + AT_MOST + " problems are named"));
        }
        throw new IllFormedHistoryException(problems);
    }
}
