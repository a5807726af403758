package dev.anachron.result;

import dev.anachron.base.Command;
import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Measurement;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.network.Topology;
import dev.anachron.observation.FaultReport;
import dev.anachron.observation.MessageCounts;
import dev.anachron.report.Judged;
import dev.anachron.report.Reports;
import dev.anachron.report.SampleFaults;
import dev.anachron.report.content.Report;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Told;
import dev.anachron.spi.Settings;
import dev.anachron.subject.Promise;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A small run, put down by hand: operations at whole milliseconds, and one fault. */
final class Example {
    private static final NodeId CLIENT = new NodeId("c1");
    private static final NodeId NODE = new NodeId("n1");

    private final List<Operation> operations = new ArrayList<>();
    private final List<TraceEvent> trace = new ArrayList<>();

    /** Invokes at that millisecond and returns one later. */
    Example operation(long atMillis, Command command, Outcome outcome, Value value) {
        int id = operations.size();
        long invoked = SimTime.millis(atMillis);
        long returned = invoked + SimTime.millis(1);
        operations.add(new Operation(
                id,
                CLIENT,
                3,
                command,
                invoked,
                returned,
                outcome,
                value,
                new Version(2, id + 1),
                Version.NONE,
                NODE));
        trace.add(new TraceEvent.Invoked(invoked, id, CLIENT, command, TraceEvent.NO_INPUT));
        trace.add(new TraceEvent.Completed(
                returned, id, CLIENT, command, outcome.text(), value, TraceEvent.NO_INPUT));
        return this;
    }

    /** Invokes and never hears again. */
    Example open(long atMillis, Command command) {
        int id = operations.size();
        long invoked = SimTime.millis(atMillis);
        operations.add(new Operation(
                id,
                CLIENT,
                3,
                command,
                invoked,
                SimTime.NEVER,
                Outcome.INFO,
                Value.NIL,
                Version.NONE,
                Version.NONE,
                null));
        trace.add(new TraceEvent.Invoked(invoked, id, CLIENT, command, TraceEvent.NO_INPUT));
        return this;
    }

    Example fault(long atMillis, String what) {
        trace.add(SampleFaults.fault(SimTime.millis(atMillis), 0, true, what));
        return this;
    }

    Run run() {
        FaultReport fault = new FaultReport(
                SimTime.micros(2_500),
                SimTime.millis(6),
                "partition n1 | n2 n3",
                List.of(NODE),
                new TreeMap<>(Map.of("messagesDropped", 4L)));
        return new Run(
                7,
                SimTime.seconds(10),
                42,
                new History(operations),
                new Trace(trace, "7".repeat(64)),
                new MessageCounts(10, 8, 2),
                List.of(fault),
                new TreeMap<>());
    }

    /** A small history and its report, with one variant for each name. */
    static Report report(String... variants) {
        Example example = new Example()
                .operation(1, new Command.Write("x", 3), Outcome.OK, Value.NIL)
                .operation(4, new Command.Read("x"), Outcome.OK, Value.of(3));
        List<Judged> judged = new ArrayList<>();
        for (String name : variants) {
            judged.add(judged(name, example.run()));
        }
        Scenario scenario = new Scenario(
                "dethroned-leader",
                "Can it?",
                "",
                List.of(),
                7,
                judged.stream().map(Judged::variant).toList(),
                Told.NOTHING);
        return Reports.of(scenario, 7, "0.1.0", "anachron run dethroned-leader", judged);
    }

    private static Judged judged(String name, Run run) {
        Expectation expectation = new Expectation(
                Promise.LINEARIZABLE, new Expectation.Holds(), "linearizable: holds");
        Verdict.Evidence evidence =
                new Verdict.Evidence(1, SimTime.micros(4_250), "c1 read x → 3 is old");
        return new Judged(
                new Scenario.Variant(name, "", List.of(), SETUP, List.of(expectation)),
                run,
                List.of(new Judged.Finding(
                        Promise.LINEARIZABLE,
                        "It looks like one copy.",
                        Verdict.invalid("It does not.", List.of(evidence)))),
                List.of(
                        measured("latency.read.answered.p50", 1.9),
                        measured("stale-reads", 37),
                        measured("staleness.max", Double.NaN),
                        measured("availability", 1)),
                List.of(new Judged.Met(expectation, false, "violated")));
    }

    private static Judged.Measured measured(String key, double value) {
        return new Judged.Measured(
                Measures.named(key).orElseThrow(), "", Measurement.exactly(value));
    }

    private static final Setup SETUP = new Setup(
            SimTime.seconds(10),
            new Setup.Cluster(
                    new NoProtocol(),
                    List.of(NODE),
                    Settings.of(Map.of()),
                    Map.of(),
                    Setup.Work.NONE),
            new Setup.Links(new Topology(Latency.constant(0), Map.of(), false), 0),
            List.of(),
            List.of(),
            List.of());
}
