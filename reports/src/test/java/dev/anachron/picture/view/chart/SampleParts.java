package dev.anachron.picture.view.chart;

import dev.anachron.base.Command;
import dev.anachron.base.Description;
import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.network.Topology;
import dev.anachron.observation.FaultReport;
import dev.anachron.observation.MessageCounts;
import dev.anachron.report.Judged;
import dev.anachron.result.NoProtocol;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Settings;
import dev.anachron.subject.Promise;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What made-up runs are put together from. */
final class SampleParts {
    static final NodeId N1 = new NodeId("n1");
    static final NodeId N2 = new NodeId("n2");
    static final NodeId N3 = new NodeId("n3");

    private SampleParts() {}

    static Judged.Finding finding(Promise promise, Verdict verdict) {
        return new Judged.Finding(promise, "", verdict);
    }

    record Beat() implements Message {
        @Override
        public void describe(Description to) {
            to.word("Beat");
        }
    }

    static TraceEvent role(long atMillis, NodeId node, String role, long term) {
        return new TraceEvent.Noted(SimTime.millis(atMillis), node, new Fact.Role(role, term));
    }

    static TraceEvent change(long atMillis, NodeId node, ProcessChanged.Change change) {
        return new ProcessChanged(SimTime.millis(atMillis), node, change);
    }

    static FaultReport fault(double fromSeconds, double toSeconds, String what) {
        return new FaultReport(
                (long) (fromSeconds * SimTime.SECOND),
                (long) (toSeconds * SimTime.SECOND),
                what,
                List.of(N1),
                new TreeMap<>());
    }

    static Operation operation(
            int id, Command command, long fromMillis, long toMillis, Outcome outcome) {
        return new Operation(
                id,
                new NodeId("c1"),
                1,
                command,
                SimTime.millis(fromMillis),
                SimTime.millis(toMillis),
                outcome,
                Value.NIL,
                Version.NONE,
                Version.NONE,
                N1);
    }

    static Judged judged(
            String variant,
            List<Operation> operations,
            List<TraceEvent> events,
            List<FaultReport> faults) {
        Run run = new Run(
                7,
                SimTime.seconds(10),
                events.size(),
                new History(operations),
                new Trace(events, "0".repeat(64)),
                new MessageCounts(0, 0, 0),
                faults,
                new TreeMap<>());
        return new Judged(
                new Scenario.Variant(variant, "", List.of(), setup(), List.of()),
                run,
                List.of(),
                List.of(),
                List.of());
    }

    static Setup setup() {
        Latency none = Latency.constant(0);
        return new Setup(
                SimTime.seconds(10),
                new Setup.Cluster(
                        new NoProtocol(),
                        List.of(N1, N2, N3),
                        Settings.of(Map.of()),
                        Map.of(),
                        Setup.Work.NONE),
                new Setup.Links(new Topology(none, Map.of(), false), 0),
                List.of(),
                List.of(),
                List.of());
    }
}
