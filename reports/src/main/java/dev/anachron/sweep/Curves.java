package dev.anachron.sweep;

import dev.anachron.check.Measures;
import dev.anachron.report.harm.BrokenPromises;
import dev.anachron.subject.Family;
import dev.anachron.subject.Subject;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The curves of a sweep.
 *
 * @param asked the curve of the answer, and then the curves of {@link Variables#also}
 * @param latency the first asked curve of a latency, or else the curve of a median latency
 * @param all by their subjects, as the table shows them
 */
public record Curves(List<Curve> asked, Curve latency, Map<Subject, Curve> all) {

    public Curve answer() {
        return asked.getFirst();
    }

    static Curves of(Variables variables, List<Tally> tallies, Summary.Runs runs) {
        boolean reads = tallies.stream().anyMatch(Tally::hasReads);
        Subject median = reads ? Measures.READ_P50 : Measures.WRITE_P50;
        List<Subject> asked = Stream.concat(
                        Stream.of(
                                variables.about().is(Subject.NONE)
                                        ? subject(tallies).orElse(median)
                                        : variables.about()),
                        variables.also().stream())
                .distinct()
                .toList();
        Subject latency = asked.stream()
                .filter(subject -> subject.isIn(Family.LATENCY))
                .findFirst()
                .orElse(median);
        boolean pooled = tallies.stream().allMatch(Tally::isPooled);
        Map<Subject, Curve> all = new LinkedHashMap<>();
        Function<Subject, Curve> curve = subject -> all.computeIfAbsent(
                subject, _ -> new Curve(variables, variables.quantity(subject), new ArrayList<>()));
        Stream.concat(
                        Stream.of(Measures.AVAILABILITY),
                        tallies.stream()
                                .filter(_ -> !pooled)
                                .flatMap(tally -> TableNumbers.ofClients(tally.clients())))
                .forEach(subject -> all.put(subject, curve.apply(subject)));
        Curves curves = new Curves(asked.stream().map(curve).toList(), curve.apply(latency), all);

        tallies.forEach(tally -> add(tally, runs, List.copyOf(all.values())));
        return curves;
    }

    /** The estimate of a curve in one cell. */
    Estimate estimate(Subject subject, int cell) {
        return Objects.requireNonNull(all.get(subject)).estimates().get(cell);
    }

    /**
     * Without {@code about}: the first expectation, or else the gravest promise that broke, or
     * without clients the elections.
     */
    private static Optional<Subject> subject(List<Tally> tallies) {
        return Stream.concat(
                        tallies.stream()
                                .flatMap(tally -> tally.cell().expectations().stream())
                                .map(Cell.Expected::subject),
                        tallies.stream()
                                .flatMap(tally ->
                                        BrokenPromises.named(tally.violated().keySet()).stream())
                                .sorted(BrokenPromises.gravestFirst()))
                .findFirst()
                .or(() -> Optional.of(Measures.ELECTIONS)
                        .filter(subject -> tallies.stream().allMatch(Tally::hasOnlyElections)));
    }

    private static void add(Tally tally, Summary.Runs runs, List<Curve> curves) {
        List<Estimate.Builder> builders = curves.stream()
                .map(curve -> new Estimate.Builder(curve.quantity(), tally))
                .toList();
        try (Stream<RunLine> lines = runs.of(tally.cell())) {
            lines.forEachOrdered(line -> builders.forEach(builder -> builder.add(line)));
        }
        for (int i = 0; i < curves.size(); i++) {
            curves.get(i).estimates().add(builders.get(i).build());
        }
    }
}
