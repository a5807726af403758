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

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The catalogue of measures. */
public final class Measures {
    /** The measures are in order of name. */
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
                            new Aborts(),
                            new Availability(),
                            new BelatedWrites(),
                            new ConvergedAfter(),
                            new Delta(),
                            new DoubleClaims(),
                            new Elections(),
                            new EmptyReads(),
                            new LeaderChanges(),
                            new LongestQueue(),
                            new LostAdditions(),
                            new LostItems(),
                            new LostUpdates(),
                            new LostWrites(),
                            new MessagesPerOperation(),
                            new MissingMoney(),
                            new MostSiblings(),
                            new QueueGrowth(),
                            new RefusedWrites(),
                            new ReturnedItems(),
                            new StalePercentage(),
                            new StaleReads(),
                            new StaleVersions(),
                            new SurplusAdditions(),
                            new Throughput(),
                            new UnavailableFor(),
                            new Utilisation(true),
                            new Utilisation(false),
                            new Versions(),
                            WakeUps.IN_ALL,
                            WakeUps.AT_ONCE))
            .<Measure>flatMap(List::stream)
            .sorted(Comparator.comparing(Measure::name))
            .toList();

    /** The figures that Maelstrom reports. A run has them all if its scenario names one. */
    public static final List<Measure> OF_MAELSTROM = Stream.concat(
                    Stream.<Measure>of(
                            new OkFraction(false), new OkFraction(true), new ServerMessages()),
                    StableLatency.ALL.stream())
            .toList();

    /** The measures that are shown beside availability, since a reader needs them to judge it. */
    public static final List<Measure> BESIDE_AVAILABILITY =
            List.of(new OkFraction(false), new LongestWait(), new Deadline());

    private static final Map<String, Measure> BY_NAME = Stream.concat(
                    ALL.stream(), OperationLatency.EVERY.stream())
            .collect(Collectors.toMap(
                    Measure::name, measure -> measure, (first, same) -> first, TreeMap::new));

    /** The measure that a scenario means by this name. */
    public static Optional<Measure> named(String name) {
        return Optional.ofNullable(BY_NAME.get(name))
                .or(() -> askedFor(name)
                        .filter(measure -> measure.name().equals(name))
                        .findFirst());
    }

    /** The known measures, and those that the names ask for beyond them, for example {@code fresh-at.25ms}. */
    public static List<Measure> with(List<Measure> known, Stream<String> names) {
        return Stream.concat(known.stream(), beyond(known, names)).toList();
    }

    /** The measures that the names ask for beyond the known ones. */
    public static Stream<Measure> beyond(List<Measure> known, Stream<String> names) {
        return names.distinct()
                .flatMap(Measures::askedFor)
                .distinct()
                .filter(measure ->
                        known.stream().noneMatch(listed -> listed.name().equals(measure.name())));
    }

    /** The measures that a name may ask for. One figure of Maelstrom brings all the others. */
    private static Stream<Measure> askedFor(String name) {
        if (name.equals(BehindFor.NAME)) {
            return Stream.of(new BehindFor());
        }
        if (name.equals(DivergedFor.NAME)) {
            return Stream.of(new DivergedFor());
        }
        return OF_MAELSTROM.stream().anyMatch(measure -> measure.name().equals(name))
                ? OF_MAELSTROM.stream()
                : Stream.concat(FreshReads.named(name).stream(), ofClients(name));
    }

    /** A further percentile, or a measure for some clients. */
    private static Stream<Measure> ofClients(String name) {
        String clients = SelectedMeasure.clientsOf(name);
        return BY_NAME.get(SelectedMeasure.wholeOf(name)) instanceof ClientMeasure ofAll
                ? Stream.of(clients.isEmpty() ? ofAll : new SelectedMeasure(ofAll, clients))
                : Stream.empty();
    }

    private Measures() {}
}
