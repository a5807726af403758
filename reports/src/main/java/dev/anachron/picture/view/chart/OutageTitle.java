package dev.anachron.picture.view.chart;

import dev.anachron.base.Digits;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.measure.WriteOutage;
import dev.anachron.engine.Run.FaultReport;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The longest outage of a run, as the title of a chart over time. */
public final class OutageTitle {
    /** A shorter outage is rather one slow request. */
    private static final long SHORTEST_NANOS = 100 * SimTime.MILLI;

    private record Outage(NodeId client, Interval time, boolean onlyWrites) {}

    private final Judged judged;

    private OutageTitle(Judged judged) {
        this.judged = judged;
    }

    /** {@code c1 got no answer for 3.2 s when 3 of 5 nodes were down}; empty without an outage worth a title. */
    public static Optional<String> of(Judged judged) {
        return new SharedData<>(OutageTitle.class, () -> new OutageTitle(judged).find()).in(judged);
    }

    private Optional<String> find() {
        long servedNanos = judged.run().history().operations().stream()
                .filter(one -> one.ok() && one.process() != Operation.BEFORE_ALL)
                .mapToLong(Operation::returnedNanos)
                .min()
                .orElse(0);
        Stream<Outage> whole = Outages.of(judged.dossier()).byClient().entrySet().stream()
                .flatMap(client -> client.getValue().stream()
                        .map(time -> new Outage(client.getKey(), time, false)));
        Stream<Outage> writes = WriteOutage.longest(judged.dossier())
                .map(one -> new Outage(one.client(), one.time(), true))
                .stream();
        return Stream.concat(whole, writes)
                .filter(one ->
                        one.time.nanos() >= SHORTEST_NANOS && !isStartUp(one.time, servedNanos))
                // An outage of writes must be much longer to matter more than one of everything.
                .max(Comparator.comparingLong(one -> one.time.nanos() / (one.onlyWrites ? 2 : 1)))
                .map(this::text);
    }

    /** A cluster needs a moment for its first election, during which it may already answer some reads. */
    private boolean isStartUp(Interval time, long servedNanos) {
        boolean early = time.fromNanos() < servedNanos || time.toNanos() < SimTime.SECOND;
        return early
                && time.nanos() < judged.run().simulatedNanos() / 4
                && faults(time).stream()
                        .allMatch(fault ->
                                fault.atNanos() == 0 && fault.untilNanos() > time.toNanos());
    }

    private String text(Outage outage) {
        return outage.client + (outage.onlyWrites ? "'s writes" : "") + " got no answer"
                + (judged.dossier().parts().size() > 1 ? " from one shard" : "") + " for "
                + Durations.text(outage.time.nanos()) + when(outage.time);
    }

    private String when(Interval time) {
        long middleNanos = time.fromNanos() + time.nanos() / 2;
        List<FaultReport> faults = faults(time);
        // An outage that mostly outlasts its fault did not happen during it.
        if (faults.stream()
                .noneMatch(fault -> 4 * time.overlapNanos(fault.atNanos(), fault.untilNanos())
                        >= 3 * time.nanos())) {
            return ", from " + Digits.plain(OverTime.seconds(time.fromNanos()), 2) + " s on";
        }
        List<NodeId> nodes = judged.variant().setup().cluster().nodes();
        List<NodeId> down = judged.dossier().timeline().stops().stream()
                .filter(stop ->
                        stop.began().change() == Change.CRASHED && stop.contains(middleNanos))
                .map(stop -> stop.began().node())
                .filter(nodes::contains)
                .distinct()
                .toList();
        if (down.isEmpty() || !faults.stream().allMatch(OutageTitle::stopsNodes)) {
            return OverTime.during(faults);
        }
        return down.size() == 1
                ? " when " + down.get(0) + " was down"
                : " when " + down.size() + " of " + nodes.size() + " nodes were down";
    }

    private static boolean stopsNodes(FaultReport fault) {
        return fault.type() == FaultType.CRASH || fault.type() == FaultType.POWER_CUT;
    }

    private List<FaultReport> faults(Interval time) {
        return judged.run().faults().stream()
                .filter(fault ->
                        fault.atNanos() < time.toNanos() && fault.untilNanos() >= time.fromNanos())
                .toList();
    }
}
