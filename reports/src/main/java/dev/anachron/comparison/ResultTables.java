package dev.anachron.comparison;

import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.measure.FreshAfter;
import dev.anachron.check.measure.FreshReads;
import dev.anachron.comparison.Outcome.Verdicts;
import dev.anachron.comparison.Row.Setting;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.contrast.ComparedSubject;
import dev.anachron.report.harm.BrokenPromises;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.measure.OfferedLoad;
import dev.anachron.scenario.Scenario;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Subject.Overall;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The numbers of a run or sweep: the table of requests, and an {@link Outcome} for each setting. It
 * also chooses the columns and promises to show, and the setting to contrast with another. A run is
 * treated as a sweep with one seed.
 *
 * @param outcomes one for each setting
 * @param asked the measures and promises that the question is about, its subject first
 * @param isAsked whether the scenario gives that subject, by {@code about} or an expectation
 */
public record ResultTables(
        ComparisonTable requests, List<Outcome> outcomes, List<Subject> asked, boolean isAsked) {
    private static final Function<Report, ResultTables> TABLES_OF_REPORT =
            ResultTables::ofAllVariants;

    /**
     * The measures to show for a probe (many repeated trials). It keeps only its first few
     * requests, so it has no table of them.
     */
    private static final List<Subject> PROBE_MEASURES = List.of(
            Measures.STALE_READS,
            Measures.READ_P50,
            Measures.WRITE_P50,
            new FreshReads(0),
            FreshAfter.P999);

    /** The promises that most readers know, the strongest first. */
    private static final List<Subject> WELL_KNOWN = List.of(
            Promise.MUTUAL_EXCLUSION,
            Promise.LINEARIZABLE,
            Promise.SEQUENTIAL,
            Promise.CAUSAL,
            Promise.READ_YOUR_WRITES,
            Promise.MONOTONIC_READS,
            Promise.STRICT_SERIALIZABLE,
            Promise.SERIALIZABLE,
            Promise.SNAPSHOT_ISOLATION,
            Promise.READ_COMMITTED,
            Promise.AGREEMENT,
            Promise.CONVERGENCE,
            Promise.DURABILITY);

    /** The tables of a report, which are computed once, when they are first needed. */
    public static ResultTables of(Report report) {
        return report.derived().get(TABLES_OF_REPORT, report);
    }

    private static ResultTables ofAllVariants(Report report) {
        return of(report, report.variants());
    }

    /** The tables of some of the report's variants. */
    public static ResultTables of(Report report, List<Judged> variants) {
        List<Subject> asked = asked(report);
        return new ResultTables(
                // A short script has a table of its steps.
                requests(
                        report,
                        variants,
                        judged -> OfferedLoad.hasWorkload(judged)
                                || !OfferedLoad.hasShortScript(judged.setup())),
                IntStream.range(0, variants.size())
                        .mapToObj(i -> Outcome.of(setting(variants, i), variants.get(i), asked))
                        .toList(),
                asked,
                !report.summary().subject().is(Overall.OUTCOME));
    }

    /** The table of requests; for short scripts, which have none, their steps in that form. */
    public static ComparisonTable requestsOrSteps(Report report) {
        ComparisonTable shown = of(report).requests();
        return shown.rows().isEmpty() ? requests(report, report.variants(), _ -> true) : shown;
    }

    private static ComparisonTable requests(
            Report report, List<Judged> variants, Predicate<Judged> hasRows) {
        Pooling pooling =
                Pooling.of(report.whole().stream().map(Scenario.Variant::setup).toList());
        Map<Setting, PooledRuns> settings = new LinkedHashMap<>();
        for (Judged judged : variants) {
            PooledRuns runs = new PooledRuns();
            if (hasRows.test(judged)) {
                runs.add(RunCounts.exact(judged, pooling.rows(judged.setup()), report.whole()));
            }
            settings.put(setting(variants, settings.size()), runs);
        }
        return ComparisonTable.of(List.of(), settings, 1);
    }

    private static Setting setting(List<Judged> variants, int index) {
        return new Setting(index, variants.get(index).variant().name(), List.of());
    }

    /**
     * The subjects to show, the main one first. Availability, a mean over clients, is added only if
     * a variant has an expectation for it.
     */
    private static List<Subject> asked(Report report) {
        return Stream.of(
                        Stream.of(ComparedSubject.of(report)),
                        report.variants().stream()
                                .map(variant ->
                                        ComparedSubject.shown(report, variant).subject()),
                        Stream.<Subject>of(Measures.AVAILABILITY)
                                .filter(subject -> report.variants().stream()
                                        .anyMatch(variant -> variant.variant().expects(subject))),
                        PROBE_MEASURES.stream()
                                .filter(_ -> report.main().dossier().isExcerpt()))
                .flatMap(some -> some)
                .distinct()
                .toList();
    }

    /**
     * The columns of the table of requests. A brief table, and the dot plot, leave out those that
     * say nothing.
     */
    public List<RequestColumn> columns(boolean brief) {
        List<Row> rows = requests.distinct().rows();
        return RequestColumn.ALL.stream()
                .filter(column -> column.hasCells(rows))
                .filter(column -> !brief || asksFor(column) || column.saysSomething(rows))
                .toList();
    }

    public boolean asksFor(RequestColumn column) {
        return asked.stream().anyMatch(column::shows);
    }

    /**
     * The promises to show: the asked one, each violated one that no other explains, or else an
     * undecided one, or else one that held. An undecided durability is always shown, since a write
     * may be lost.
     */
    public List<Subject> promises() {
        List<Subject> named = Stream.of(
                        asked.stream(),
                        outcomes.stream()
                                .flatMap(
                                        outcome -> BrokenPromises.named(
                                                outcome.promises(counts -> counts.violated() > 0))
                                                .stream())
                                .distinct()
                                .sorted(BrokenPromises.gravestFirst()),
                        outcomes.stream()
                                .filter(outcome -> outcome.promises(counts -> counts.violated() > 0)
                                        .isEmpty())
                                .flatMap(outcome -> mostKnown(outcome.promises(
                                        counts -> counts.status() == Status.UNKNOWN))),
                        doubtedDurability())
                .flatMap(some -> some)
                .distinct()
                .filter(subject -> outcomes.stream()
                        .anyMatch(outcome -> outcome.promises().containsKey(subject)))
                .toList();
        return named.isEmpty()
                ? mostKnown(outcomes.stream()
                                .flatMap(outcome -> outcome.promises(Verdicts::kept).stream())
                                .toList())
                        .filter(WELL_KNOWN::contains)
                        .toList()
                : named;
    }

    /** Durability, if some run left it undecided. */
    public Stream<Subject> doubtedDurability() {
        return outcomes.stream()
                .flatMap(outcome -> outcome.promises(counts -> counts.undecided() > 0).stream())
                .filter(Promise.DURABILITY::equals)
                .limit(1);
    }

    private static Stream<Subject> mostKnown(List<Subject> promises) {
        return Stream.concat(WELL_KNOWN.stream().filter(promises::contains), promises.stream())
                .limit(1);
    }

    public Subject subject() {
        return asked.getFirst();
    }

    /**
     * The candidate to compare with {@code first}: the best on the subject, or the worst if
     * {@code first} beats them all. In a tie, the earliest without grave harm wins.
     */
    public Optional<Outcome> contrast(List<Outcome> candidates, Outcome first) {
        List<Outcome> others = candidates.stream()
                .filter(outcome -> !outcome.setting().equals(first.setting()) && outcome.runs() > 0)
                .toList();
        int sign =
                others.stream().allMatch(outcome -> outcome.cost(subject()) > first.cost(subject()))
                        ? -1
                        : 1;
        return others.stream()
                .min(Comparator.comparingDouble((Outcome outcome) -> sign * outcome.cost(subject()))
                        .thenComparing(outcome ->
                                outcome.harms().stream().map(Harm::new).anyMatch(Harm::isGrave)));
    }
}
