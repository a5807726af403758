package dev.anachron.check;

import dev.anachron.history.History;
import dev.anachron.subject.Promise;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Decides whether a run kept one promise. A checker depends on the history and the trace alone, so
 * the verdict is always the same.
 */
public interface Checker {
    Promise promise();

    /** The promise, as a sentence. */
    String definition();

    /** Whether the checker needs the trace. Then it cannot judge a history from a file. */
    default boolean needsTrace() {
        return false;
    }

    /** Whether the checker can judge such objects. If not, they do not make this promise. */
    default boolean concerns(History history) {
        return true;
    }

    /**
     * This checker with another budget of search steps. A checker without a search returns itself.
     */
    default Checker within(long budget) {
        return this;
    }

    /** Judges one shard, or a cluster without shards. */
    Verdict check(Dossier part);

    /**
     * Judges a run. By default each shard is judged by itself, which is right for promises about a
     * log or about single objects.
     */
    default Verdict judge(Dossier run) {
        Map<String, Verdict> byShard = new LinkedHashMap<>();
        run.parts().forEach(part -> byShard.put(part.shard().name(), check(part)));
        return Verdict.ofAll(byShard);
    }
}
