package dev.anachron.check;

import dev.anachron.check.measure.Aborts;
import dev.anachron.check.measure.Availability;
import dev.anachron.check.measure.BehindFor;
import dev.anachron.check.measure.BelatedWrites;
import dev.anachron.check.measure.ConvergedAfter;
import dev.anachron.check.measure.Deadline;
import dev.anachron.check.measure.Delta;
import dev.anachron.check.measure.DivergedFor;
import dev.anachron.check.measure.DoubleClaims;
import dev.anachron.check.measure.ElectionTime;
import dev.anachron.check.measure.Elections;
import dev.anachron.check.measure.EmptyReads;
import dev.anachron.check.measure.FreshAfter;
import dev.anachron.check.measure.FreshReads;
import dev.anachron.check.measure.LeaderChanges;
import dev.anachron.check.measure.LongestQueue;
import dev.anachron.check.measure.LongestWait;
import dev.anachron.check.measure.LostAdditions;
import dev.anachron.check.measure.LostItems;
import dev.anachron.check.measure.LostUpdates;
import dev.anachron.check.measure.LostWrites;
import dev.anachron.check.measure.MessagesPerOperation;
import dev.anachron.check.measure.MissingMoney;
import dev.anachron.check.measure.MostSiblings;
import dev.anachron.check.measure.OkFraction;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.measure.Percentile;
import dev.anachron.check.measure.ProbeLatency;
import dev.anachron.check.measure.QueueGrowth;
import dev.anachron.check.measure.RefusedWrites;
import dev.anachron.check.measure.RequestCount;
import dev.anachron.check.measure.ReturnedItems;
import dev.anachron.check.measure.ServerMessages;
import dev.anachron.check.measure.StableLatency;
import dev.anachron.check.measure.StalePercentage;
import dev.anachron.check.measure.StaleReads;
import dev.anachron.check.measure.StaleVersions;
import dev.anachron.check.measure.StalenessTime;
import dev.anachron.check.measure.SurplusAdditions;
import dev.anachron.check.measure.Throughput;
import dev.anachron.check.measure.UnavailableFor;
import dev.anachron.check.measure.Utilisation;
import dev.anachron.check.measure.Versions;
import dev.anachron.check.measure.WakeUps;
import dev.anachron.check.measure.WithinVersions;
import dev.anachron.subject.Subject;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The catalogue of measures. */
public final class Measures {
    // The measures for which other code has a rule. Others need only their line in ALL.
    public static final Measure ABORTS = new Aborts();
    public static final Measure AVAILABILITY = new Availability();
    public static final Measure BEHIND_FOR = new BehindFor();
    public static final Measure BELATED_WRITES = new BelatedWrites();
    public static final Measure CONVERGED_AFTER = new ConvergedAfter();
    public static final Measure DIVERGED_FOR = new DivergedFor();
    public static final Measure DOUBLE_CLAIMS = new DoubleClaims();
    public static final Measure ELECTIONS = new Elections();
    public static final Measure EMPTY_READS = new EmptyReads();
    public static final Measure LEADER_CHANGES = new LeaderChanges();
    public static final Measure LONGEST_QUEUE = new LongestQueue();
    public static final Measure LOST_ADDITIONS = new LostAdditions();
    public static final Measure LOST_ITEMS = new LostItems();
    public static final Measure LOST_UPDATES = new LostUpdates();
    public static final Measure LOST_WRITES = new LostWrites();
    public static final Measure MESSAGES_PER_OPERATION = new MessagesPerOperation();
    public static final Measure MISSING_MONEY = new MissingMoney();
    public static final Measure OK_FRACTION = new OkFraction(false);
    public static final Measure OUTAGE = new UnavailableFor();
    public static final Measure QUEUE_GROWTH = new QueueGrowth();
    public static final Measure READ_P50 = OperationLatency.plain(true, Percentile.P50);
    public static final Measure READ_P99 = OperationLatency.plain(true, Percentile.P99);
    public static final Measure RETURNED_ITEMS = new ReturnedItems();
    public static final Measure SERVER_MESSAGES = new ServerMessages();
    public static final Measure STALENESS_MAX = new StalenessTime(Percentile.MAX);
    public static final Measure STALE_READS = new StaleReads();
    public static final Measure STALE_SHARE = new StalePercentage();
    public static final Measure SURPLUS_ADDITIONS = new SurplusAdditions();
    public static final Measure THROUGHPUT = new Throughput();
    public static final Measure WRITE_P50 = OperationLatency.plain(false, Percentile.P50);
    public static final Measure WRITE_P99 = OperationLatency.plain(false, Percentile.P99);

    /** The measures that every run has, in the order of their keys. */
    public static final List<Measure> ALL = Stream.of(
                    ElectionTime.ALL,
                    FreshAfter.ALL,
                    FreshReads.ALL,
                    OperationLatency.ALL,
                    OperationLatency.COMPLETE,
                    RequestCount.ALL,
                    ProbeLatency.ALL,
                    StalenessTime.ALL,
                    WithinVersions.ALL,
                    List.of(
                            ABORTS,
                            AVAILABILITY,
                            BELATED_WRITES,
                            CONVERGED_AFTER,
                            new Delta(),
                            DOUBLE_CLAIMS,
                            ELECTIONS,
                            EMPTY_READS,
                            LEADER_CHANGES,
                            LONGEST_QUEUE,
                            LOST_ADDITIONS,
                            LOST_ITEMS,
                            LOST_UPDATES,
                            LOST_WRITES,
                            MESSAGES_PER_OPERATION,
                            MISSING_MONEY,
                            new MostSiblings(),
                            QUEUE_GROWTH,
                            new RefusedWrites(),
                            RETURNED_ITEMS,
                            STALE_SHARE,
                            STALE_READS,
                            new StaleVersions(),
                            SURPLUS_ADDITIONS,
                            THROUGHPUT,
                            OUTAGE,
                            new Utilisation(true),
                            new Utilisation(false),
                            new Versions(),
                            WakeUps.IN_ALL,
                            WakeUps.AT_ONCE))
            .<Measure>flatMap(List::stream)
            .sorted(Comparator.comparing(Measure::key))
            .toList();

    /** The figures that Maelstrom reports. A run has them all if its scenario names one. */
    public static final List<Measure> OF_MAELSTROM = Stream.concat(
                    Stream.<Measure>of(OK_FRACTION, new OkFraction(true), SERVER_MESSAGES),
                    StableLatency.ALL.stream())
            .toList();

    /** The measures that are shown beside availability, since a reader needs them to judge it. */
    public static final List<Measure> BESIDE_AVAILABILITY =
            List.of(OK_FRACTION, new LongestWait(), new Deadline());

    private static final Map<String, Measure> BY_KEY = Stream.of(
                    ALL, OperationLatency.EVERY, OF_MAELSTROM, List.of(BEHIND_FOR, DIVERGED_FOR))
            .<Measure>flatMap(List::stream)
            .collect(Collectors.toMap(
                    Measure::key, measure -> measure, (first, same) -> first, TreeMap::new));

    /** The measure that a scenario means by this name. */
    public static Optional<Measure> named(String name) {
        return Optional.ofNullable(BY_KEY.get(name))
                .or(() -> FreshReads.named(name))
                .or(() ->
                        ofClients(SelectedMeasure.wholeOf(name), SelectedMeasure.clientsOf(name)));
    }

    private static Optional<Measure> ofClients(String key, String clients) {
        return BY_KEY.get(key) instanceof ClientMeasure whole && !clients.isEmpty()
                ? Optional.of(new SelectedMeasure(whole, clients))
                : Optional.empty();
    }

    /** A measure for some clients; for all if the name is empty. */
    public static Measure selected(Measure measure, String clients) {
        return ofClients(measure.key(), clients).orElse(measure);
    }

    /** The measure that counts the violations of a promise. */
    public static Optional<Measure> countOf(Subject promise) {
        return ALL.stream()
                .filter(measure ->
                        measure.brokenByEach().filter(promise::equals).isPresent())
                .findFirst();
    }

    /**
     * The known measures, and those among the subjects beyond them, such as {@code fresh-at.25ms}.
     */
    public static List<Measure> with(List<Measure> known, Stream<? extends Subject> subjects) {
        return Stream.concat(known.stream(), beyond(known, subjects)).toList();
    }

    /** The measures that the subjects ask for beyond the known ones. */
    public static Stream<Measure> beyond(List<Measure> known, Stream<? extends Subject> subjects) {
        return subjects.flatMap(Measures::askedFor)
                .distinct()
                .filter(measure -> !known.contains(measure));
    }

    /** The measures that a subject asks for. One figure of Maelstrom brings all the others. */
    private static Stream<Measure> askedFor(Subject subject) {
        if (!(subject instanceof Measure measure)) {
            return Stream.empty();
        }
        return OF_MAELSTROM.contains(measure) ? OF_MAELSTROM.stream() : Stream.of(measure);
    }

    private Measures() {}
}
