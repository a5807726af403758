package dev.anachron.check;

import dev.anachron.check.measure.Aborts;
import dev.anachron.check.measure.Availability;
import dev.anachron.check.measure.BehindFor;
import dev.anachron.check.measure.BelatedWrites;
import dev.anachron.check.measure.ConvergedAfter;
import dev.anachron.check.measure.Delta;
import dev.anachron.check.measure.DoubleClaims;
import dev.anachron.check.measure.ElectionTime;
import dev.anachron.check.measure.Elections;
import dev.anachron.check.measure.EmptyReads;
import dev.anachron.check.measure.FreshAfter;
import dev.anachron.check.measure.FreshReads;
import dev.anachron.check.measure.LongestQueue;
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
import dev.anachron.check.measure.RefusedWrites;
import dev.anachron.check.measure.ReturnedItems;
import dev.anachron.check.measure.ServerMessages;
import dev.anachron.check.measure.StableLatency;
import dev.anachron.check.measure.StaleReads;
import dev.anachron.check.measure.StaleVersions;
import dev.anachron.check.measure.StalenessTime;
import dev.anachron.check.measure.SurplusAdditions;
import dev.anachron.check.measure.UnavailableFor;
import dev.anachron.check.measure.Versions;
import dev.anachron.check.measure.WakeUps;
import dev.anachron.check.measure.WithinVersions;
import dev.anachron.check.measure.WokenAtOnce;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The catalogue of measures. */
public final class Measures {
    /** In order of name. */
    public static final List<Measure> ALL = Stream.of(
                    ElectionTime.ALL,
                    FreshAfter.ALL,
                    FreshReads.ALL,
                    OperationLatency.ALL,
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
                            new LongestQueue(),
                            new LostAdditions(),
                            new LostItems(),
                            new LostUpdates(),
                            new LostWrites(),
                            new MessagesPerOperation(),
                            new MissingMoney(),
                            new MostSiblings(),
                            new RefusedWrites(),
                            new ReturnedItems(),
                            new StaleReads(),
                            new StaleVersions(),
                            new SurplusAdditions(),
                            new UnavailableFor(),
                            new Versions(),
                            new WakeUps(),
                            new WokenAtOnce()))
            .flatMap(List::stream)
            .sorted(Comparator.comparing(Measure::name))
            .toList();

    /** The figures that Maelstrom reports. A run has them all if its scenario names one. */
    public static final List<Measure> OF_MAELSTROM = Stream.concat(
                    Stream.<Measure>of(
                            new OkFraction(false), new OkFraction(true), new ServerMessages()),
                    StableLatency.ALL.stream())
            .toList();

    /** These, and what the names ask for beyond them, for example {@code fresh-at.25ms}. */
    public static List<Measure> with(List<Measure> known, Stream<String> names) {
        return Stream.concat(known.stream(), beyond(known, names)).toList();
    }

    /** What the names ask for beyond those that are known. */
    public static Stream<Measure> beyond(List<Measure> known, Stream<String> names) {
        return names.distinct()
                .<Measure>flatMap(name -> name.equals(BehindFor.NAME)
                        ? Stream.of(new BehindFor())
                        : OF_MAELSTROM.stream().anyMatch(one -> one.name().equals(name))
                                ? OF_MAELSTROM.stream()
                                : FreshReads.named(name).stream())
                .distinct()
                .filter(measure -> !known.contains(measure));
    }

    private Measures() {}
}
