package dev.anachron.run;

import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Checkers;
import dev.anachron.check.ClientView;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.Measurement;
import dev.anachron.check.Measures;
import dev.anachron.check.lost.NothingLost;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.measure.StaleVersions;
import dev.anachron.check.measure.StalenessTime;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.engine.Run;
import dev.anachron.histories.KnownOrder;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.network.Topology;
import dev.anachron.observation.FaultReport;
import dev.anachron.observation.MessageCounts;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Judged.Measured;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Settings;
import dev.anachron.subject.Subject;
import dev.anachron.trace.Trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Judges and measures a run, real or simulated, by what its clients saw and nothing else. */
public final class ClientJudgement {
    private static final List<Measure> COUNTS = List.of(Measures.ABORTS, Measures.OK_FRACTION);
    private static final List<Measure> ORDER_MEASURES =
            List.of(Measures.LOST_WRITES, Measures.STALE_READS, new StaleVersions());
    private static final List<Measure> WAIT_MEASURES = Stream.concat(
                    OperationLatency.ALL.stream(), Stream.of(Measures.OUTAGE))
            .toList();

    /** The meanings that differ from those in a run with a trace. */
    private static final Map<Measure, String> SUMMARIES = Map.of(
            Measures.ABORTS, "How many transactions failed.",
            Measures.LOST_WRITES, "How many acknowledged writes the final reads lack.",
            Measures.STALE_READS,
                    "How many reads missed a change that had been acknowledged before they began.",
            Measures.OUTAGE, "The longest time in which the requests of one client were missed.");

    /**
     * A placeholder, since a set-up needs a protocol and that of a recorded system is not known.
     */
    private record UnknownProtocol(String name) implements Protocol {
        @Override
        public Node create(NodeContext context) {
            throw new IllegalStateException("a recorded history cannot be simulated");
        }
    }

    private ClientJudgement() {}

    /**
     * The verdicts and measures of a history. Versions in it are ignored.
     *
     * @param history with times from the beginning of the run
     */
    public static Judged of(
            String name,
            History history,
            List<FaultReport> faults,
            List<NodeId> nodes,
            long durationNanos) {
        History seen = ClientView.of(history);
        return measured(
                variant(name, nodes, durationNanos),
                seen,
                Map.of(),
                faults,
                findings(seen),
                true,
                true);
    }

    /** The findings that answer the question about a history, unless the user asks for others. */
    public static List<Finding> deciding(Judged judged) {
        return IsolationChecker.judges(judged.history())
                ? TransactionJudgement.deciding(KnownOrder.ALL, judged.findings(), List.of())
                : HistoryJudgement.deciding(judged.findings(), AskedPromises.all());
    }

    private static List<Finding> findings(History history) {
        if (IsolationChecker.judges(history)) {
            Dossier dossier = Dossier.ofClients(history);
            return Judgement.findings(
                    Checkers.OF_TRANSACTIONS.stream()
                            .filter(checker -> checker.concerns(history))
                            .toList(),
                    checker -> checker.judge(dossier));
        }
        List<Finding> findings =
                new ArrayList<>(new ModelJudgement(history, null).findings(AskedPromises.all()));
        NothingLost lossChecker = history.circumstances().finalReadsNanos() == SimTime.NEVER
                ? NothingLost.ofSets(history)
                : NothingLost.BY_FINAL_READS;
        if (lossChecker != null) {
            findings.add(0, HistoryJudgement.kept(history, lossChecker));
        }
        return findings;
    }

    /**
     * Adds the measures to findings.
     *
     * @param recorded the operations that the history has at other times, by their numbers
     * @param ordered whether the history shows which operations ended before others began
     * @param timed whether it also shows when
     */
    static Judged measured(
            Scenario.Variant variant,
            History history,
            Map<Integer, Operation> recorded,
            List<FaultReport> faults,
            List<Finding> findings,
            boolean ordered,
            boolean timed) {
        History sent = history.with(history.operations().stream()
                .filter(operation -> operation.process() != Operation.BEFORE_ALL)
                .toList());
        Dossier withoutInitial = Dossier.ofClients(sent, recorded);
        Dossier withInitial = Dossier.ofClients(history, recorded);
        List<Measured> measures = Stream.of(
                        measures(COUNTS, withoutInitial, true),
                        measures(WAIT_MEASURES, withoutInitial, timed),
                        measures(ORDER_MEASURES, withInitial, ordered),
                        measures(StalenessTime.ALL, withInitial, timed))
                .flatMap(some -> some)
                .sorted(Comparator.comparing(Measured::measure, Subject.BY_KEY))
                .toList();
        Run run = new Run(
                0,
                variant.setup().durationNanos(),
                0,
                sent,
                Trace.NONE,
                new MessageCounts(0, 0, 0),
                faults,
                new TreeMap<>());
        return new Judged(variant, run, withInitial, findings, measures, List.of());
    }

    private static Stream<Measured> measures(
            List<Measure> measures, Dossier dossier, boolean known) {
        return measures.stream()
                .map(measure -> new Measured(
                        measure,
                        SUMMARIES.getOrDefault(measure, measure.summary()),
                        known ? measure.measurement(dossier) : Measurement.ABSENT));
    }

    static Scenario.Variant variant(String name, List<NodeId> nodes, long durationNanos) {
        Setup.Cluster cluster = new Setup.Cluster(
                new UnknownProtocol(name), nodes, Settings.of(Map.of()), Map.of(), Setup.Work.NONE);
        Setup.Links links = new Setup.Links(new Topology(Latency.constant(0), Map.of(), false), 0);
        Setup setup = new Setup(durationNanos, cluster, links, List.of(), List.of(), List.of());
        return new Scenario.Variant(name, "", List.of(), setup, List.of());
    }
}
