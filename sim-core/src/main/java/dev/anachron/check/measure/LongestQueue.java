package dev.anachron.check.measure;

import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;

/** The longest queue of requests at any node. */
public final class LongestQueue implements Measure {
    @Override
    public String name() {
        return "longest-queue";
    }

    @Override
    public String summary() {
        return "How many requests of clients a node had not taken up, at most; those on their way count, too.";
    }

    @Override
    public double measure(Dossier run) {
        return run.trace().events().longestQueue();
    }
}
