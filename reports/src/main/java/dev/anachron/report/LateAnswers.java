package dev.anachron.report;

import dev.anachron.base.SimTime;
import dev.anachron.check.measure.LateStretch;
import dev.anachron.check.measure.LongestWait;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.words.MeasureSentences;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Points out waits that are far longer than the longest outage, which any answer ends. */
public final class LateAnswers {
    /** The warning of a sweep, whose runs differ in their numbers. */
    public static final String WARNING =
            "Even a late answer ends an outage: requests were late for longer than the longest outage.";

    private static final int NOTES_AT_MOST = 3;

    private LateAnswers() {}

    /** What a sentence must add to the length of the longest outage; mostly nothing. */
    public static Optional<String> clause(Judged judged) {
        return stretch(judged)
                .map(LateAnswers::clause)
                .or(() -> longerWaitMillis(judged)
                        .map(millis ->
                                "one request waited " + MeasureSentences.number(millis, "ms")));
    }

    /** Whether a client's requests were late for clearly longer than the longest outage. */
    public static boolean outlastOutage(Judged judged) {
        return stretch(judged).isPresent();
    }

    /** {@code (late for 4.0 s)} after a space. A table has room for it only from twice the longest outage on. */
    static String inTable(Judged judged) {
        return stretch(judged)
                .filter(late -> SimTime.toMillis(late.time().nanos())
                        >= 2 * Findings.number(judged, Known.OUTAGE))
                .map(late -> " (late for " + length(late) + ")")
                .orElse("");
    }

    /** The notes below the table of these variants. If it shows two numbers, they say why these differ. */
    static List<String> notes(List<Judged> runs) {
        List<String> stretches = LoadNotices.byVariant(
                runs,
                one -> stretch(one)
                        .map(late -> inTable(one).isEmpty()
                                ? Texts.sentence(clause(late))
                                : "Even a late answer ends an outage, but " + clause(late) + "."));
        return Stream.concat(
                        stretches.stream().limit(NOTES_AT_MOST),
                        runs.stream()
                                .filter(LateAnswers::waitedLongerThanShown)
                                .limit(1)
                                .map(
                                        one ->
                                                "The answer to a later request ends an outage, so one request can wait longer."))
                .toList();
    }

    /** The table may show an outage of writes, which is as long as the wait. */
    private static boolean waitedLongerThanShown(Judged judged) {
        return longerWaitMillis(judged)
                .filter(millis -> LongestOutage.ofWrites(judged).stream()
                        .allMatch(writes -> isFarLonger(millis, writes)))
                .isPresent();
    }

    private static boolean isFarLonger(double millis, LongestOutage outage) {
        return millis >= SimTime.toMillis(Outages.farLongerNanos(outage.time().nanos()));
    }

    /** Late answers cut one slow period into many short outages. */
    private static Optional<LateStretch> stretch(Judged judged) {
        return LongestOutage.of(judged)
                .flatMap(outage -> LateStretch.longest(judged.dossier())
                        .filter(late -> late.time().nanos()
                                >= Findings.CLEARLY_WORSE * outage.time().nanos()));
    }

    /** An open client's other requests end an outage while one goes on waiting. */
    private static Optional<Double> longerWaitMillis(Judged judged) {
        boolean open = judged.variant().setup().clients().stream()
                .anyMatch(one -> one.settings().insistence().open());
        return LongestOutage.of(judged)
                .filter(outage -> open && !UnmeasuredTime.cutsOutage(judged))
                .flatMap(outage -> Optional.of(new LongestWait().measure(judged.dossier()))
                        .filter(millis -> isFarLonger(millis, outage)));
    }

    private static String clause(LateStretch late) {
        return "for " + length(late) + " all " + late.requests() + " requests of " + late.client()
                + " were late" + (late.allAnswered() ? "" : " or failed");
    }

    private static String length(LateStretch late) {
        return MeasureSentences.number(SimTime.toMillis(late.time().nanos()), "ms");
    }
}
