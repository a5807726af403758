package dev.anachron.sweep;

import dev.anachron.check.SubjectNames;
import dev.anachron.subject.Subject;
import dev.anachron.sweep.RunLine.Ran;

import java.util.Iterator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares two cells seed by seed. Both use the same random streams, which removes much of the
 * noise from a difference.
 *
 * @param pairs the number of seeds whose runs finished in both cells
 * @param measures the differences between the other cell and the base. Their mean is NaN if a run
 *     of a pair has no exact number, since the mean of the other pairs would flatter.
 * @param promises the promises that one cell alone broke with at least one seed
 */
public record Paired(
        Cell base,
        Cell other,
        long pairs,
        SortedMap<String, Moments> measures,
        SortedMap<Subject, Split> promises) {
    /** The numbers of seeds with which only one cell broke a promise. */
    public record Split(long baseAlone, long otherAlone) {
        Split plus(Split more) {
            return new Split(baseAlone + more.baseAlone, otherAlone + more.otherAlone);
        }
    }

    /** Compares the runs of both cells, in the order of seeds. */
    static Paired of(Cell base, Cell other, Summary.Runs runs) {
        try (Stream<RunLine> first = runs.of(base);
                Stream<RunLine> second = runs.of(other)) {
            return of(base, first.iterator(), other, second.iterator());
        }
    }

    static Paired of(Cell base, Iterator<RunLine> runs, Cell other, Iterator<RunLine> others) {
        SortedMap<String, Moments> measures = new TreeMap<>();
        SortedMap<Subject, Split> promises = new TreeMap<>(Subject.BY_KEY);
        long pairs = 0;
        while (runs.hasNext() && others.hasNext()) {
            RunLine baseRun = runs.next();
            RunLine otherRun = others.next();
            if (baseRun.seed() != otherRun.seed()) {
                throw new IllegalArgumentException(
                        "seed " + baseRun.seed() + " beside seed " + otherRun.seed());
            }
            if (baseRun.ending() instanceof Ran first && otherRun.ending() instanceof Ran second) {
                pairs++;
                Stream.concat(
                                first.measures().keySet().stream(),
                                second.measures().keySet().stream())
                        .distinct()
                        .forEach(name -> measures.computeIfAbsent(name, _ -> new Moments())
                                .add(exact(second, name) - exact(first, name)));
                brokenAlone(first, second)
                        .forEach(promise -> promises.merge(promise, new Split(1, 0), Split::plus));
                brokenAlone(second, first)
                        .forEach(promise -> promises.merge(promise, new Split(0, 1), Split::plus));
            }
        }
        return new Paired(base, other, pairs, measures, promises);
    }

    private static Stream<Subject> brokenAlone(Ran run, Ran other) {
        return run.violated().stream()
                .filter(name ->
                        !other.violated().contains(name) && !other.undecided().contains(name))
                .map(SubjectNames::parse);
    }

    /** The number that the table shows; NaN if it is missing, infinite or only a lower bound. */
    private static double exact(Ran run, String measure) {
        return run.isLowerBound(measure) ? Double.NaN : run.number(measure);
    }
}
