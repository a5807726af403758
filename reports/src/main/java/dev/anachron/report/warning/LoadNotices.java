package dev.anachron.report.warning;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.Enumerations;
import dev.anachron.base.SimTime;
import dev.anachron.check.Measures;
import dev.anachron.check.measure.HiddenOutages;
import dev.anachron.check.measure.Percentile;
import dev.anachron.check.measure.QueueGrowth;
import dev.anachron.check.measure.RequestCount;
import dev.anachron.check.measure.Requesters;
import dev.anachron.check.measure.ShownLatency;
import dev.anachron.check.requests.ClientDeadline;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.check.staleness.UnacknowledgedMisses;
import dev.anachron.report.Findings;
import dev.anachron.report.Grouping;
import dev.anachron.report.Judged;
import dev.anachron.report.Unmeasured;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.measure.LongestOutage;
import dev.anachron.report.measure.OfferedLoad;
import dev.anachron.report.measure.UnmeasuredTime;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.report.violation.TwoHolders;
import dev.anachron.report.warning.Warning.Kind;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.subject.Family;
import dev.anachron.subject.Promise;
import dev.anachron.trace.LoadCounts;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Makes the warnings and notes that a reader needs to judge the numbers of a run. {@link #of} warns
 * about one run: overload, waits for the disk, too few samples. {@link #ofTable} explains the table
 * of all variants: the measured time, the deadline that defines an outage, and requests that were
 * not sent.
 */
public final class LoadNotices {

    public static final String STALE_YET_LINEARIZABLE =
            "Stale reads can be linearizable: the newer write was committed but not yet acknowledged, or it overlapped the write that they saw.";

    private LoadNotices() {}

    static Stream<Warning> of(Judged judged) {
        return Stream.of(
                        UnspreadWrites.notice(judged),
                        overload(judged),
                        readsBehindFlushes(judged),
                        fewSamples(judged),
                        fewRequests(judged))
                .flatMap(Optional::stream);
    }

    /** How the numbers of all variants were measured, and what they leave out. */
    static List<Warning> ofTable(List<Judged> runs) {
        List<Warning> notes = new ArrayList<>();
        notes.addAll(byVariant(
                Kind.DEFINITION, runs, run -> windowNote(run).filter(_ -> hasUsualWindow(run))));
        notes.addAll(byVariant(
                Kind.TABLE, runs, run -> windowNote(run).filter(_ -> !hasUsualWindow(run))));
        notes.addAll(deadlineNotes(runs));
        skipped(runs.stream()
                        .mapToDouble(run -> Findings.number(run, RequestCount.SKIPPED)
                                / Findings.number(run, RequestCount.OFFERED)))
                .ifPresent(text -> notes.add(new Warning(Kind.TABLE, text)));
        if (runs.stream()
                .anyMatch(run -> Findings.number(run, Measures.STALE_READS) > 0
                        && Harm.isKept(run, Promise.LINEARIZABLE))) {
            notes.add(new Warning(Kind.TABLE, STALE_YET_LINEARIZABLE));
        } else if (runs.stream().anyMatch(run -> UnacknowledgedMisses.count(run.dossier()) > 0)) {
            notes.add(new Warning(
                    Kind.DEFINITION,
                    "Stale reads include some that missed a committed but unacknowledged write."));
        }
        if (runs.stream()
                .anyMatch(run -> Harm.isKept(run, Promise.MUTUAL_EXCLUSION)
                        && TwoHolders.of(run).isPresent())) {
            notes.add(
                    new Warning(
                            Kind.TABLE,
                            "Mutual exclusion counts a holder only until its session ends, which it may learn later."));
        }
        identicalRunNotes(runs).forEach(text -> notes.add(new Warning(Kind.TABLE, text)));
        return notes;
    }

    /**
     * A note on the requests that were not sent. The numbers lack the queue that unsent requests
     * would have built, so every skipped request is mentioned.
     *
     * @param shares of the skipped requests in each variant or setting
     */
    public static Optional<String> skipped(DoubleStream shares) {
        DoubleSummaryStatistics known = shares.filter(Double::isFinite).summaryStatistics();
        if (known.getMax() <= 0) {
            return Optional.empty();
        }
        long least = Math.round(100 * known.getMin());
        long most = Math.round(100 * known.getMax());
        String share = most == 0 ? "under 1" : (least == most ? "" : least + " to ") + most;
        return Optional.of("Not sent: " + share
                + " % of the scheduled requests, because clients waited for replies.");
    }

    /** Whether the numbers cover the whole run, or all but a quick first election. */
    private static boolean hasUsualWindow(Judged judged) {
        return omitsOnlyElection(judged)
                ? !isNotable(
                        judged.dossier().load().measuring().window().fromNanos(),
                        judged.simulatedNanos())
                : windowNote(judged).isEmpty();
    }

    private static boolean omitsOnlyElection(Judged judged) {
        return judged.dossier().load().omitsElection()
                && !judged.setup().measuring().hasWindow();
    }

    private static boolean isNotable(long startNanos, long durationNanos) {
        return startNanos > Math.max(SimTime.millis(500), durationNanos / 10);
    }

    private static Optional<String> windowNote(Judged judged) {
        LoadCounts load = judged.dossier().load();
        if (omitsOnlyElection(judged)) {
            return Optional.of(
                    afterElection(load.measuring().window().fromNanos(), judged.simulatedNanos()));
        }
        return UnmeasuredTime.windowText(judged)
                .map(time -> "Measured " + time
                        + (load.warmUp().hindered()
                                ? ", with the first election, which a fault hindered."
                                : "; promises are judged on the whole run."))
                .or(() -> wholeRunNote(judged));
    }

    /**
     * A note on how availability was counted if the whole run is measured: a script's steps, or the
     * wait for a first leader. Mostly empty.
     */
    private static Optional<String> wholeRunNote(Judged judged) {
        if (!(Findings.number(judged, Measures.AVAILABILITY) < 1)
                || !OfferedLoad.showsAvailability(judged)) {
            return Optional.empty();
        } else if (!OfferedLoad.hasWorkload(judged)) {
            return Optional.of("Each step counts for about a second.");
        }
        long firstCallNanos = judged.operations().getFirst().invokedNanos();
        return judged.timeline().leaderships().stream()
                .limit(1)
                .filter(first ->
                        first.fromNanos() - firstCallNanos > ClientDeadline.LEAST_NANOS / 2)
                .findFirst()
                .map(first -> "The wait for a first leader counts.");
    }

    /**
     * Says that measuring began after the first election. Its time differs a little between
     * variants, so it is named only if it is a notable part of the run.
     */
    private static String afterElection(long fromNanos, long durationNanos) {
        return "Measured "
                + (isNotable(fromNanos, durationNanos)
                        ? "from " + SimTime.length(fromNanos) + ", "
                        : "")
                + "after the first election.";
    }

    /**
     * The sentence that defines an outage. The deadline is 0 if each request has a deadline of its
     * own
     */
    public static String outageRule(long deadlineNanos) {
        return "A request counts as an outage if it fails or "
                + (deadlineNanos > 0
                        ? "gets no reply within " + SimTime.length(deadlineNanos) + "."
                        : "takes " + SimTime.length(ClientDeadline.LEAST_NANOS)
                                + " longer than network and disks need.");
    }

    /** Says what different deadlines mean for these variants or settings. */
    public static String incomparable(String runs) {
        return "The " + runs
                + " have different deadlines, so their outages cannot be compared: set 'measure.deadline'.";
    }

    /**
     * A sentence for each deadline of the variants if a variant had an outage or asks about
     * availability.
     */
    private static List<Warning> deadlineNotes(List<Judged> runs) {
        boolean matters = runs.stream()
                .anyMatch(run -> OfferedLoad.asksAboutAvailability(run)
                        || (OfferedLoad.showsOutages(run)
                                && LongestOutage.of(run).isPresent()));
        List<Warning> rules = byVariant(
                Kind.DEFINITION,
                runs,
                judged -> Optional.of(judged.dossier())
                        .filter(run -> matters && !run.byClient().isEmpty())
                        .map(run -> outageRule(run.load().measuring().deadlineNanos())));
        List<Warning> notes = new ArrayList<>(rules);
        if (rules.size() > 1) {
            notes.add(new Warning(Kind.TABLE, incomparable("variants")));
        }
        // Only a low availability makes readers wonder at the many answered requests.
        if (runs.stream()
                .anyMatch(run -> OfferedLoad.asked(run).anyMatch(Measures.AVAILABILITY::equals)
                        && LongestOutage.isNotable(run))) {
            notes.add(new Warning(
                    Kind.DEFINITION,
                    "Availability is the share of time without an outage, averaged over clients."));
        }
        return notes;
    }

    /** Lists each sentence once, with the names of its variants unless all have it. */
    private static List<Warning> byVariant(
            Kind kind, List<Judged> runs, Function<Judged, Optional<String>> sentence) {
        Map<String, List<Warning>> byName = new LinkedHashMap<>();
        runs.forEach(run -> byName.put(
                run.name(),
                sentence.apply(run).map(Warning::besideAnswer).stream().toList()));
        return Warning.sentences(byName).stream()
                .map(text -> new Warning(kind, text))
                .toList();
    }

    /** A sentence for each group of variants whose differences changed no event. */
    private static List<String> identicalRunNotes(List<Judged> runs) {
        Function<Judged, List<Object>> outcome =
                run -> List.of(run.trace().hash(), run.setup().measuring());
        return Grouping.by(runs.stream(), outcome).values().stream()
                .filter(same -> same.size() > 1)
                .map(same -> same.stream().map(Judged::name).toList())
                .map(names -> "The variants " + Enumerations.all(names)
                        + " ran identically: their differences changed no event.")
                .toList();
    }

    private static Optional<Warning> overload(Judged judged) {
        double growth = new QueueGrowth().measure(judged.dossier());
        String text = "the queue kept growing, by " + Digits.grouped(Math.round(growth))
                + " messages per second, so the numbers depend on the length of the run";
        return growth > 0 ? Optional.of(new Warning(Kind.OVERLOAD, text)) : Optional.empty();
    }

    private static Optional<Warning> readsBehindFlushes(Judged judged) {
        LoadCounts load = judged.dossier().load();
        boolean offered =
                judged.setup().cluster().protocol().settings().contains(ParallelFlush.SETTING);
        if (!offered
                || load.weakReads() < RequestAccount.FEWEST
                || 2 * load.weakReadsBehindFlush() <= load.weakReads()) {
            return Optional.empty();
        }
        return Optional.of(new Warning(
                Kind.DISK,
                Digits.grouped(load.weakReadsBehindFlush()) + " of "
                        + Digits.grouped(load.weakReads())
                        + " weak reads waited for the flushes of other requests; with '"
                        + ParallelFlush.SETTING.name()
                        + ": true' in cluster.settings, local reads do not"));
    }

    private static Optional<Warning> fewSamples(Judged judged) {
        ShownLatency shown = ShownLatency.of(judged.asked(), judged.dossier()).orElse(null);
        Percentile percentile = shown == null ? null : shown.measure().percentile();
        if (shown == null
                || percentile == null
                || percentile.perMille() <= Percentile.P50.perMille()
                || shown.counted().count() >= percentile.fewestSamples()
                || unmeasured(judged)
                        .anyMatch(why -> why instanceof Unmeasured.FewSamples few
                                && few.measure().equals(judged.asked()))) {
            return Optional.empty();
        }
        String samples =
                Counts.grouped(shown.counted().count(), shown.account().kind().noun());
        return Optional.of(new Warning(
                Kind.UNCERTAIN,
                "the " + shown.statistic() + " is from only " + samples + ", and needs "
                        + Digits.grouped(percentile.fewestSamples())));
    }

    /**
     * Warns if the question is about availability, and a long outage could hide between requests.
     * With locks such a pause is normal, since a client that has had its turn asks nothing more.
     */
    private static Optional<Warning> fewRequests(Judged judged) {
        if (!judged.asked().isIn(Family.AVAILABILITY)
                || LongestOutage.queuesForLocks(judged)
                || unmeasured(judged).anyMatch(why -> why instanceof Unmeasured.Unobserved)) {
            return Optional.empty();
        }
        return Unmeasured.hiddenOutages(judged.dossier(), judged.faults())
                .unavailableFor()
                .map(HiddenOutages.Worst::longest)
                .filter(gap -> gap.silent() instanceof Requesters.All
                        && gap.time().nanos() > SimTime.SECOND)
                .map(gap -> new Warning(Kind.UNCERTAIN, new Unmeasured.Unobserved(gap).reason()));
    }

    /** The reasons that {@link Vacuity} gives, and that need no further warning. */
    private static Stream<Unmeasured> unmeasured(Judged judged) {
        return judged.expectations().stream().flatMap(met -> met.unmeasured().stream());
    }
}
