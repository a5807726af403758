package dev.anachron.sweep;

import dev.anachron.check.measure.Elections;
import dev.anachron.check.measure.Waits;
import dev.anachron.report.Known;
import dev.anachron.report.harm.BrokenPromises;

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
 * @param all by their names, as the table shows them
 */
public record Curves(List<Curve> asked, Curve latency, Map<String, Curve> all) {

    public Curve answer() {
        return asked.getFirst();
    }

    static Curves of(Variables variables, List<Tally> tallies, Summary.Runs runs) {
        boolean reads = tallies.stream().anyMatch(Tally::hasReads);
        String median = "latency." + Latencies.kind(reads) + ".p50";
        List<String> asked = Stream.concat(
                        Stream.of(
                                variables.about().isEmpty()
                                        ? subject(tallies).orElse(median)
                                        : variables.about()),
                        variables.also().stream())
                .distinct()
                .toList();
        String latency = asked.stream().filter(Waits::isLatency).findFirst().orElse(median);
        boolean pooled = tallies.stream().allMatch(Tally::isPooled);
        Map<String, Curve> all = new LinkedHashMap<>();
        Function<String, Curve> curve = name -> all.computeIfAbsent(
                name, _ -> new Curve(variables, variables.quantity(name), new ArrayList<>()));
        Stream.concat(
                        Stream.of(Known.AVAILABILITY.key()),
                        tallies.stream()
                                .filter(_ -> !pooled)
                                .flatMap(tally -> TableNumbers.ofClients(tally.clients())))
                .forEach(name -> all.put(name, curve.apply(name)));
        Curves curves = new Curves(asked.stream().map(curve).toList(), curve.apply(latency), all);

        tallies.forEach(tally -> add(tally, runs, List.copyOf(all.values())));
        return curves;
    }

    /** The estimate of a curve in one cell. */
    Estimate estimate(String name, int cell) {
        return Objects.requireNonNull(all.get(name)).estimates().get(cell);
    }

    /** Without {@code about}: the first expectation, or else the gravest promise that broke, or without clients the elections. */
    private static Optional<String> subject(List<Tally> tallies) {
        return Stream.concat(
                        tallies.stream()
                                .flatMap(tally -> tally.cell().expectations().stream())
                                .map(expected -> expected.written().subject()),
                        tallies.stream()
                                .flatMap(tally ->
                                        BrokenPromises.named(tally.violated().keySet()).stream())
                                .sorted(BrokenPromises.gravestFirst()))
                .findFirst()
                .or(() -> Optional.of(Elections.NAME)
                        .filter(name -> tallies.stream().allMatch(Tally::hasOnlyElections)));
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
