package dev.anachron.picture.view.chart;

import dev.anachron.base.Digits;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.engine.Run.FaultReport;
import dev.anachron.report.Judged;
import dev.anachron.report.LongestOutage;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import java.util.List;
import java.util.Optional;

/** The longest outage of a run, as the title of a chart over time. */
public final class OutageTitle {

    private final Judged judged;

    private OutageTitle(Judged judged) {
        this.judged = judged;
    }

    /** {@code c1 had an outage of 3.2 s when 3 of 5 nodes were down}; empty without an outage worth a title. */
    public static Optional<String> of(Judged judged) {
        return new SharedData<>(OutageTitle.class, () -> new OutageTitle(judged).find()).in(judged);
    }

    private Optional<String> find() {
        return LongestOutage.ofWrites(judged)
                .map(one -> one.client() + "'s writes had an outage of " + one.length()
                        + when(one.time()))
                .or(() -> LongestOutage.of(judged)
                        .map(one -> one.client() + " had an outage of " + one.length()
                                + (judged.dossier().parts().size() > 1 ? " at one shard" : "")
                                + when(one.time())));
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
