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
                .forEach(one -> caveats.put(
                        answer.name(one.cell()),
                        one.tally().caveats().keySet().stream()
                                .map(caveat -> counted(caveat, answer))
                                .toList()));
        return Stream.concat(
                        Stream.of(CurveSentence.of(answer)),
                        Caveat.sentences(caveats).stream().limit(CAVEATS_AT_MOST))
                .collect(Collectors.joining(" "))
                .strip();
    }

    /** Adds the number of runs, unless the caveat is in every run of the settings that have it. */
    private static Caveat counted(Caveat caveat, Curve answer) {
        List<Tally> having = answer.estimates().stream()
                .map(Estimate::tally)
                .filter(one -> one.caveats().containsKey(caveat))
                .toList();
        long runs = having.stream().mapToLong(Tally::ended).sum();
        long concerned = having.stream()
                .mapToLong(one -> one.caveats().getOrDefault(caveat, 0L))
                .sum();
        return concerned == runs
                ? caveat
                : new Caveat(
                        caveat.text() + " That concerns " + concerned + " of " + runs + " runs.",
                        caveat.onlyIfAll());
    }
}
