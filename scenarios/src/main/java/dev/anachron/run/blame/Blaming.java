package dev.anachron.run.blame;

import dev.anachron.base.NodeId;
import dev.anachron.engine.Run;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.blame.Blame;
import dev.anachron.report.blame.Blame.Suspect;
import dev.anachron.report.harm.ViolationRanking;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the faults that a violation needs, by repeating the run without some of them.
 */
public final class Blaming {
    private static final int RUNS_AT_MOST = 400;

    private Blaming() {}

    /** Adds the faults that the main violation needs, if there is a violation. */
    public static Judged of(Judged judged) {
        return ViolationRanking.mostTelling(judged)
                .map(finding -> of(judged, finding))
                .orElse(judged);
    }

    /** Adds the faults that this violation needs. */
    public static Judged of(Judged judged, Finding finding) {
        Disturbed disturbed = Disturbed.of(judged);
        Counterfactual question = Counterfactual.of(finding, judged, disturbed);
        MinimalFaultSets sets = new MinimalFaultSets(
                disturbed.size(), kept -> question.answerFor(disturbed.with(kept)), RUNS_AT_MOST);
        List<BitSet> without =
                sets.enough.getFirst().isEmpty() ? sets.prevented() : sets.preventing();
        List<Suspect> suspects = new ArrayList<>();
        disturbed.faults().forEach(fault -> suspects.add(suspect(fault, judged.run())));
        disturbed.clocks().forEach(node -> suspects.add(clock(node, judged.run())));
        return judged.with(new Blame(
                finding.subject(),
                suspects,
                sets.enough.stream().map(Blaming::list).toList(),
                without.stream().map(Blaming::list).toList(),
                without.stream().anyMatch(sets::breaksOtherwiseWithout),
                sets.runs(),
                sets.complete,
                null));
    }

    /** A planned fault, described by its first strike. */
    private static Suspect suspect(int fault, Run run) {
        int report = IntStream.range(0, run.faults().size())
                .filter(i -> run.faults().get(i).planned() == fault)
                .findFirst()
                .orElseThrow();
        return new Suspect(report, run.faults().get(report));
    }

    /**
     * A clock that was wrong from the start. It is not among the run's faults, but may also be a
     * cause.
     */
    private static Suspect clock(NodeId node, Run run) {
        String what = "wrong clock of " + node;
        return new Suspect(
                Suspect.NO_REPORT,
                new FaultReport(
                        0,
                        run.simulatedNanos(),
                        what,
                        List.of(node),
                        Collections.emptySortedMap()));
    }

    private static List<Integer> list(BitSet set) {
        return set.stream().boxed().toList();
    }
}
