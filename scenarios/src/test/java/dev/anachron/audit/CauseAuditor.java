package dev.anachron.audit;

import dev.anachron.base.NodeId;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Simulation;
import dev.anachron.explain.Causes;
import dev.anachron.load.section.DefaultTimeouts;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Limits;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClockError;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks what is said about runs without some faults, with runs of its own. */
record CauseAuditor(Judged judged, Finding finding) {
    boolean isTrue(Causes.Rerun rerun) {
        List<Integer> omitted =
                rerun.faults().stream().map(judged.run()::planned).toList();
        List<Integer> struck =
                judged.run().faults().stream().map(FaultReport::planned).toList();
        return rerun.status() == Verdict.Status.UNKNOWN
                || broken(
                                        fault -> struck.contains(fault) && !omitted.contains(fault),
                                        node -> !rerun.clocks().contains(node))
                                .isPresent()
                        == (rerun.status() == Verdict.Status.INVALID);
    }

    /** The finding of a run with some faults and wrong clocks; empty if its promise holds there. */
    private Optional<Finding> broken(IntPredicate kept, Predicate<NodeId> wrong) {
        Setup setup = judged.variant().setup();
        Setup.Cluster all = setup.cluster();
        Map<NodeId, ClockError> clocks = new LinkedHashMap<>(all.clocks());
        clocks.replaceAll((node, error) ->
                wrong.test(node) ? error : new ClockError(0, 0, error.uncertaintyNanos()));
        Setup fewer = new Setup(
                setup.durationNanos(),
                new Setup.Cluster(
                        all.protocol(),
                        all.nodes(),
                        all.regions(),
                        all.shards(),
                        all.settings(),
                        clocks,
                        all.work(),
                        all.versions()),
                setup.network(),
                setup.clients(),
                setup.script(),
                IntStream.range(0, setup.faults().size())
                        .filter(kept)
                        .mapToObj(setup.faults()::get)
                        .toList(),
                setup.finalReads(),
                setup.measuring(),
                setup.grown());
        Judged other = Judgement.check(List.of(new Simulated(
                        judged.variant(),
                        Simulation.run(
                                DefaultTimeouts.refitted(fewer), judged.run().seed()))))
                .get(0);
        return Stream.concat(other.findings().stream(), Limits.brokenIn(other).stream())
                .filter(one -> one.subject().equals(finding.subject())
                        && one.verdict().status() == Verdict.Status.INVALID)
                .findFirst();
    }
}
