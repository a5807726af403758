package dev.anachron.run.blame;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.report.blame.Missed;
import dev.anachron.run.blame.ForcedDeliveries.MessageOnLink;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Finds the messages of a run that were lost, held or late. */
final class Latecomers {
    /** A message is late if it takes this many times the usual latency. */
    private static final int LATE_FACTOR = 2;
    /** The number of messages that determine the usual latency. */
    private static final int SAMPLE = 1_000;

    private final Run run;
    private final long endNanos;
    private final Function<Sent, String> keyOf;
    private final SortedMap<String, Long> medianNanos = new TreeMap<>();

    private Latecomers(Run run, long endNanos, Function<Sent, String> keyOf) {
        this.run = run;
        this.endNanos = endNanos;
        this.keyOf = keyOf;
    }

    /** A message that was late or lost. */
    record Latecomer(MessageOnLink place, Missed.Message message) {}

    /** The messages that a fault affected until this moment. */
    static List<Latecomer> befallen(Run run, long endNanos) {
        return new Latecomers(run, endNanos, sent -> sent.from() + " " + sent.to()).find();
    }

    /**
     * The messages of {@link #befallen}, and also the messages on links that are slower than most
     * others.
     */
    static List<Latecomer> slow(Run run, long endNanos) {
        return new Latecomers(run, endNanos, sent -> "").find();
    }

    private record UnderWay(Sent sent, MessageOnLink place) {}

    private List<Latecomer> find() {
        learnWhatIsUsual();
        ForcedDeliveries.Counter counter = new ForcedDeliveries.Counter();
        SortedMap<Long, UnderWay> underWay = new TreeMap<>();
        List<Latecomer> found = new ArrayList<>();
        for (TraceEvent event : run.trace().events()) {
            switch (event) {
                case Sent sent
                when ForcedDeliveries.Counter.counts(sent) ->
                    underWay.put(sent.id(), new UnderWay(sent, counter.next(sent)));
                case Delivered delivered -> {
                    UnderWay gone = underWay.remove(delivered.id());
                    if (gone != null && isLate(gone.sent, delivered.arrivedNanos())) {
                        long nanos = delivered.arrivedNanos() - gone.sent.atNanos();
                        found.add(latecomer(gone, "took " + SimTime.span(nanos)));
                    }
                }
                case Dropped dropped -> {
                    UnderWay gone = underWay.remove(dropped.id());
                    if (gone != null
                            && dropped.disturbance().effect() != Disturbance.Effect.RECEIVER_DOWN) {
                        found.add(latecomer(gone, "was lost"));
                    }
                }
                default -> {}
            }
        }
        underWay.values().stream()
                .filter(pending -> isLate(pending.sent, run.simulatedNanos()))
                .forEach(pending -> found.add(latecomer(pending, "never came")));
        found.removeIf(latecomer -> latecomer.message().sentNanos() >= endNanos);
        found.sort(Comparator.comparingLong(latecomer -> latecomer.message().number()));
        return found;
    }

    private boolean isLate(Sent sent, long arrivedNanos) {
        return arrivedNanos - sent.atNanos() > LATE_FACTOR * usual(sent);
    }

    private long usual(Sent sent) {
        return medianNanos.getOrDefault(keyOf.apply(sent), SimTime.MILLI);
    }

    private Latecomer latecomer(UnderWay gone, String fate) {
        Sent sent = gone.sent;
        return new Latecomer(
                gone.place,
                new Missed.Message(
                        sent.id(),
                        sent.atNanos(),
                        sent.from(),
                        sent.to(),
                        sent.message(),
                        fate,
                        usual(sent)));
    }

    /** Computes the usual latencies, which are medians. */
    private void learnWhatIsUsual() {
        SortedMap<Long, Sent> underWay = new TreeMap<>();
        SortedMap<String, List<Long>> times = new TreeMap<>();
        for (TraceEvent event : run.trace().events()) {
            switch (event) {
                case Sent sent
                when ForcedDeliveries.Counter.counts(sent) -> underWay.put(sent.id(), sent);
                case Delivered delivered -> {
                    Sent sent = underWay.remove(delivered.id());
                    if (sent != null) {
                        List<Long> latencies =
                                times.computeIfAbsent(keyOf.apply(sent), any -> new ArrayList<>());
                        if (latencies.size() < SAMPLE) {
                            latencies.add(delivered.arrivedNanos() - sent.atNanos());
                        }
                    }
                }
                case Dropped dropped -> underWay.remove(dropped.id());
                default -> {}
            }
        }
        times.forEach((group, latencies) -> {
            Collections.sort(latencies);
            medianNanos.put(group, latencies.get(latencies.size() / 2));
        });
    }
}
