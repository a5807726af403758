package dev.anachron.answer;

import dev.anachron.base.Counts;
import dev.anachron.report.harm.BrokenPromises;
import dev.anachron.report.search.SearchOutcome;
import dev.anachron.report.text.Texts;
import dev.anachron.report.warning.Warning;
import dev.anachron.subject.Subject;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.Tally;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the sentences beside a sweep's table: the answer, the caveats, the settings that met their
 * expectations, and commands that repeat failing runs. They never guess a best setting or a cause.
 */
public record SweepAnswer(Summary summary) {
    private static final int CAVEATS_AT_MOST = 4;
    private static final int NAMES_AT_MOST = 12;

    /** A command that repeats a failing run, after the words that introduce it. */
    public record Replay(String introduction, String command) {}

    /** Names the seeds, for example {@code 1..200}. */
    public String seeds() {
        return summary.seeds() == 0
                ? "none"
                : summary.design().seed(0) + ".." + summary.design().seed(summary.seeds() - 1);
    }

    /** All sentences; empty if there is nothing to add to the table. */
    public String text() {
        return Stream.of(facts().stream(), meetingExpectations().stream(), caveats().stream())
                .flatMap(sentences -> sentences)
                .collect(Collectors.joining(" "));
    }

    /** The answer to the question; empty if no run finished. */
    public Optional<String> facts() {
        return Optional.of(Texts.joined(" ", new SweepFacts(summary).text(), unfinished()))
                .filter(text -> !text.isEmpty());
    }

    private String unfinished() {
        return summary.failed() == 0
                ? ""
                : "The numbers leave out " + Counts.grouped(summary.failed(), "run")
                        + " that did not finish.";
    }

    public String name(Tally tally) {
        return summary.curves().answer().name(tally.cell());
    }

    /** What a reader must know in order to trust the numbers. */
    public List<String> caveats() {
        Map<Warning, List<Tally>> talliesWithCaveat = new HashMap<>();
        for (Tally tally : summary.tallies()) {
            for (Warning caveat : tally.caveats().keySet()) {
                talliesWithCaveat
                        .computeIfAbsent(caveat, _ -> new ArrayList<>())
                        .add(tally);
            }
        }
        Map<Warning, Warning> withRunCount = new HashMap<>();
        talliesWithCaveat.forEach(
                (caveat, tallies) -> withRunCount.put(caveat, counted(caveat, tallies)));
        Map<String, List<Warning>> byName = new LinkedHashMap<>();
        summary.tallies()
                .forEach(tally -> byName.put(
                        name(tally),
                        tally.caveats().keySet().stream().map(withRunCount::get).toList()));
        Stream<String> identicalRuns = summary.idle().entrySet().stream()
                .map(same -> "‘" + same.getKey() + "’ ran the very same as ‘" + same.getValue()
                        + "’: the difference changed no event, or the variant sets its own value.");
        return Stream.of(Warning.sentences(byName).stream(), identicalRuns)
                .flatMap(some -> some.limit(CAVEATS_AT_MOST))
                .toList();
    }

    /** Adds the number of runs, unless the caveat is in every run of the settings that have it. */
    private static Warning counted(Warning caveat, List<Tally> talliesWithCaveat) {
        long runs = talliesWithCaveat.stream().mapToLong(Tally::ended).sum();
        long concerned = talliesWithCaveat.stream()
                .mapToLong(tally -> tally.caveats().getOrDefault(caveat, 0L))
                .sum();
        return concerned == runs
                ? caveat
                : new Warning(
                        caveat.text() + " That concerns " + concerned + " of " + runs + " runs.",
                        caveat.onlyIfAll());
    }

    /**
     * Names the settings whose runs met their expectations; empty if fewer than two settings have
     * any.
     */
    public Optional<String> meetingExpectations() {
        List<Tally> judged = summary.tallies().stream()
                .filter(tally -> !tally.cell().expectations().isEmpty())
                .toList();
        List<String> names = judged.stream()
                .filter(tally -> tally.outcome() == SearchOutcome.MET)
                .map(this::name)
                .toList();
        if (judged.size() < 2) {
            return Optional.empty();
        } else if (names.isEmpty() || names.size() == summary.tallies().size()) {
            return Optional.of(
                    (names.isEmpty() ? "No" : "Every") + " setting met its expectations.");
        }
        return Optional.of(names.size() + " of " + judged.size()
                + " settings met their expectations: "
                + String.join("; ", names.subList(0, Math.min(names.size(), NAMES_AT_MOST)))
                + (names.size() > NAMES_AT_MOST ? "; …" : "."));
    }

    /** A run that missed an expectation. */
    public Optional<Replay> unmet() {
        return summary.tallies().stream()
                .flatMap(tally -> tally.expectations().stream())
                .filter(result -> result.outcome() == SearchOutcome.NOT_MET
                        && !result.expected().sometimes())
                .findFirst()
                .map(result -> new Replay(
                        "To repeat a run that did not meet '"
                                + result.expected().text() + "':",
                        result.unmet().first().getFirst().replay()));
    }

    /**
     * A run for each promise that the table names as violated: that of the question first, and then
     * the gravest.
     */
    public List<Replay> violations() {
        Map<Subject, Replay> replays = new LinkedHashMap<>();
        Subject asked = summary.tables().subject().toldBy();
        for (Tally tally : summary.tallies()) {
            List<Subject> named = BrokenPromises.named(tally.violated().keySet());
            tally.violated().forEach((promise, seeds) -> {
                if (promise.equals(asked) || named.contains(promise)) {
                    replays.putIfAbsent(
                            promise,
                            new Replay(
                                    "To repeat a run that violated " + promise.noun() + ":",
                                    seeds.first().getFirst().replay()));
                }
            });
        }
        return replays.keySet().stream()
                .sorted(Comparator.comparing((Subject promise) -> !promise.equals(asked))
                        .thenComparing(BrokenPromises.gravestFirst()))
                .map(promise -> Objects.requireNonNull(replays.get(promise)))
                .toList();
    }
}
