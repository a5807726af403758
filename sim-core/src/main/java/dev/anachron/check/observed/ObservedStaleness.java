package dev.anachron.check.observed;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The staleness that values and times alone prove. */
public final class ObservedStaleness {
    private static final Dossier.Retained<List<ObservedRead>> QUESTION = ObservedStaleness::find;

    private ObservedStaleness() {}

    /** The reads whose values tell what they missed, in the order of their calls. */
    public static List<ObservedRead> of(Dossier run) {
        return run.answer(QUESTION);
    }

    /** The first acknowledged change that a read certainly lacks. */
    public static Optional<Operation> firstMissed(Operation read, Dossier run) {
        List<ObservedRead> all = of(run);
        int from = firstIndex(all, observed -> observed.read().id() >= read.id());
        int to = firstIndex(all, observed -> observed.read().id() > read.id());
        return all.subList(from, to).stream()
                .flatMap(observed -> Stream.ofNullable(observed.first()))
                .min(Comparator.comparingLong(Operation::returnedNanos));
    }

    private static List<ObservedRead> find(Dossier run) {
        List<ObservedRead> reads = new ArrayList<>();
        ObservedObject.of(run).forEach(object -> reads.addAll(object.reads()));
        reads.sort(Comparator.comparingInt(observed -> observed.read().id()));
        return reads;
    }
}
