package dev.anachron.sweep;

import dev.anachron.check.measure.Waits;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The curves of a sweep.
 *
 * @param asked that of the answer, and then those of {@link Topic#also}
 * @param latency that of the answer if it is a latency, and otherwise a median
 */
public record Curves(List<Curve> asked, Curve latency, Curve throughput, Curve staleness) {
    /** A typical run is chosen among this many. */
    private static final int CANDIDATES = 1000;

    public Curve answer() {
        return asked.get(0);
    }

    static Curves of(Topic topic, List<Tally> tallies, Summary.Runs runs) {
        boolean reads = tallies.stream().anyMatch(one -> one.latencies(true).isPresent());
        String median = "latency." + Latencies.kind(reads) + ".p50";
        List<String> asked = Stream.concat(
                        Stream.of(
                                topic.about().isEmpty()
                                        ? subject(tallies).orElse(median)
                                        : topic.about()),
                        topic.also().stream())
                .distinct()
                .toList();
        List<Curve> all = Stream.concat(
                        asked.stream(),
                        Stream.of(
                                asked.stream()
                                        .filter(Waits::isLatency)
                                        .findFirst()
                                        .orElse(median),
                                "throughput",
                                asked.stream()
                                        .filter(one -> one.startsWith("stale"))
                                        .findFirst()
                                        .orElse("stale-share")))
                .map(name -> new Curve(topic, topic.quantity(name), new ArrayList<>()))
                .toList();
        tallies.forEach(tally -> add(tally, runs, all));
        return new Curves(
                all.subList(0, asked.size()),
                all.get(asked.size()),
                all.get(asked.size() + 1),
                all.get(asked.size() + 2));
    }

    /** Without {@code about}: the first expectation, or else the strongest promise that broke. */
    private static Optional<String> subject(List<Tally> tallies) {
        return Stream.concat(
                        tallies.stream()
                                .flatMap(one -> one.cell().expectations().stream())
                                .map(one -> one.written().subject()),
                        Remarks.strongest(tallies.stream()
                                        .flatMap(one -> one.violated().keySet().stream())
                                        .distinct()
                                        .toList())
                                .stream())
                .findFirst();
    }

    private static void add(Tally tally, Summary.Runs runs, List<Curve> curves) {
        List<DoubleStream.Builder> values =
                curves.stream().map(one -> DoubleStream.builder()).toList();
        List<String> replays = new ArrayList<>();
        try (Stream<RunLine> lines = runs.of(tally.cell())) {
            lines.forEach(line -> {
                for (int i = 0; i < curves.size(); i++) {
                    values.get(i)
                            .add(
                                    line.ending() instanceof RunLine.Ran ran
                                            ? curves.get(i).quantity().in(ran, tally)
                                            : Double.NaN);
                }
                if (replays.size() < CANDIDATES) {
                    replays.add(line.replay());
                }
            });
        }
        for (int i = 0; i < curves.size(); i++) {
            curves.get(i)
                    .estimates()
                    .add(new Estimate(
                            curves.get(i).quantity(),
                            tally,
                            values.get(i).build().toArray(),
                            replays));
        }
    }
}
