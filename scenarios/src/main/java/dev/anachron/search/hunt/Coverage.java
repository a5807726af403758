package dev.anachron.search.hunt;

import dev.anachron.base.RandomStream;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which cluster states the runs of a hunt's round have reached, and how, so that the hunt
 * can continue from rare ones.
 */
final class Coverage {

    /** The number of random states among which the rarest is chosen. */
    private static final int CANDIDATES = 24;

    final Vocabulary vocabulary;
    final Set<Situation> situations = EnumSet.noneOf(Situation.class);

    private final Map<Long, Visit> visits = new HashMap<>();
    private final List<Visit> corpus = new ArrayList<>();
    private @Nullable Experiment running;
    private int run;

    /** The way to a state that takes least time, and how many runs were there. */
    static final class Visit {
        Experiment experiment;
        long atNanos;
        private int latestRun;
        private int runs = 1;

        private Visit(Experiment experiment, long atNanos, int run) {
            this.experiment = experiment;
            this.atNanos = atNanos;
            this.latestRun = run;
        }
    }

    Coverage(Vocabulary vocabulary) {
        this.vocabulary = vocabulary;
    }

    void begin(Experiment experiment) {
        running = experiment;
        run++;
    }

    void reached(long state, long atNanos) {
        Experiment experiment = Objects.requireNonNull(running);
        Visit visit = visits.get(state);
        if (visit == null) {
            visit = new Visit(experiment, atNanos, run);
            visits.put(state, visit);
            corpus.add(visit);
        } else if (visit.latestRun != run) {
            visit.latestRun = run;
            visit.runs++;
            if (atNanos < visit.atNanos) {
                visit.experiment = experiment;
                visit.atNanos = atNanos;
            }
        }
    }

    /** A state that few runs have reached, to go on from; null if there is none. */
    @Nullable
    Visit rare(RandomStream random) {
        Visit rarest = null;
        for (int i = 0; i < CANDIDATES && !corpus.isEmpty(); i++) {
            Visit visit = random.pick(corpus);
            if (rarest == null || cost(visit) < cost(rarest)) {
                rarest = visit;
            }
        }
        return rarest;
    }

    /** A state costs more if many runs were there, or if it takes long to get there again. */
    private static double cost(Visit visit) {
        return visit.runs
                * (4
                        + (double) visit.atNanos
                                / visit.experiment.configuration().scales().gapNanos()
                        + visit.experiment.faults().size() / 2.0);
    }

    Set<Long> states() {
        return visits.keySet();
    }
}
