package dev.anachron.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The kinds of sentences that auditors met, and the sentences that were false. */
public final class Audits {
    private final Map<String, Integer> met = new TreeMap<>();
    private final List<String> wrong = new ArrayList<>();
    private String run = "";

    /** Names the run of the following sentences. */
    public Audits of(String name) {
        run = name;
        return this;
    }

    void expect(String kind, String sentence, boolean isTrue) {
        met.merge(kind, 1, Integer::sum);
        if (!isTrue) {
            wrong.add(run + ", " + kind + ": " + sentence);
        }
    }

    public Map<String, Integer> met() {
        return met;
    }

    public List<String> wrong() {
        return wrong;
    }
}
