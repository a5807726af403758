package dev.anachron.sweep;

import dev.anachron.report.Caveat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The answer of a sweep: its finding and its caveats. It is empty if the table says all. */
public final class SweepAnswer {
    private static final int CAVEATS_AT_MOST = 3;

    private SweepAnswer() {}

    public static String of(Curves curves) {
        Curve answer = curves.answer();
        Map<String, List<Caveat>> caveats = new LinkedHashMap<>();
        answer.estimates()
                .forEach(one -> caveats.put(answer.name(one.cell()), one.tally().caveats()));
        return Stream.concat(
                        Stream.of(CurveSentence.of(answer)),
                        Caveat.sentences(caveats).stream().limit(CAVEATS_AT_MOST))
                .collect(Collectors.joining(" "))
                .strip();
    }
}
