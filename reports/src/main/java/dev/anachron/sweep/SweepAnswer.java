package dev.anachron.sweep;

import dev.anachron.report.Caveat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The answer of a sweep: its finding, the price in staleness if it asks for that beside a latency, and caveats. */
public final class SweepAnswer {
    private static final int PRICES_AT_MOST = 6;
    private static final int CAVEATS_AT_MOST = 3;

    private SweepAnswer() {}

    public static String of(Curves curves) {
        Curve answer = curves.answer();
        Map<String, List<Caveat>> caveats = new LinkedHashMap<>();
        answer.estimates()
                .forEach(one -> caveats.put(answer.name(one.cell()), one.tally().caveats()));
        return Stream.of(
                        Stream.of(CurveSentence.of(answer)),
                        prices(curves).stream(),
                        Caveat.sentences(caveats).stream().limit(CAVEATS_AT_MOST))
                .flatMap(sentences -> sentences)
                .collect(Collectors.joining(" "));
    }

    /** Latency and staleness of each line, at the end of the axis. */
    private static Optional<String> prices(Curves curves) {
        Curve latency = curves.answer();
        Curve staleness = curves.staleness();
        if (latency.quantity().latency().isEmpty()
                || !latency.topic().also().contains(staleness.quantity().name())) {
            return Optional.empty();
        }
        Map<String, List<Estimate>> lines = latency.lines();
        if (lines.size() < 2 || lines.size() > PRICES_AT_MOST) {
            return Optional.of(CurveSentence.of(staleness));
        }
        List<String> prices = new ArrayList<>();
        lines.forEach((name, line) -> prices.add(name + " " + last(line).text() + " and "
                + staleness
                        .estimates()
                        .get(latency.estimates().indexOf(last(line)))
                        .textWithFailure()));
        Cell end = last(lines.values().iterator().next()).cell();
        return Optional.of(latency.topic()
                        .axis()
                        .map(axis ->
                                "With the " + axis.words() + " at " + axis.value(end) + ", the")
                        .orElse("The")
                + " " + latency.quantity().words() + " and the "
                + staleness.quantity().words() + " were: "
                + String.join("; ", prices) + ".");
    }

    private static Estimate last(List<Estimate> line) {
        return line.get(line.size() - 1);
    }
}
