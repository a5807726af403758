package dev.anachron.picture.view.chart;

import static dev.anachron.picture.view.chart.SampleParts.Beat;
import static dev.anachron.picture.view.chart.SampleParts.N1;
import static dev.anachron.picture.view.chart.SampleParts.N2;
import static dev.anachron.picture.view.chart.SampleParts.N3;
import static dev.anachron.picture.view.chart.SampleParts.finding;
import static dev.anachron.picture.view.chart.SampleParts.judged;
import static dev.anachron.picture.view.chart.SampleParts.operation;
import static dev.anachron.picture.view.chart.SampleParts.role;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Verdict;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.Judged;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Stored.Holding;
import dev.anachron.spi.NodeState.Meaning;
import dev.anachron.subject.Promise;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.States;
import dev.anachron.trace.TraceEvent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Made-up runs with messages and entries between nodes. */
public final class SampleMessages {
    private SampleMessages() {}

    /**
     * n1 knows its second entry to be committed; then the network splits, and n2 comes to lead with
     * another entry in that place, while a message of n1 is on its way to n3.
     */
    public static Judged lostEntry() {
        List<TraceEvent> events = List.of(
                append(100, N1, new Version(1, 1), write(1)),
                append(110, N2, new Version(1, 1), write(1)),
                append(200, N1, new Version(1, 2), write(2)),
                new TraceEvent.Noted(SimTime.millis(300), N1, new Fact.Commit(2)),
                new TraceEvent.Sent(SimTime.millis(590), 1, N1, N3, new Beat()),
                append(600, N2, new Version(2, 2), to -> to.word("no-op")),
                role(600, N2, "leader", 2));
        FaultReport split = new FaultReport(
                SimTime.millis(400),
                SimTime.seconds(6),
                "partition n1 n3 | n2",
                List.of(N1, N2, N3),
                List.of(),
                new TreeMap<>(Map.of("messagesDropped", 3L)),
                List.of(
                        new FaultReport.Gripped(N1, N2, true),
                        new FaultReport.Gripped(N2, N1, true),
                        new FaultReport.Gripped(N3, N2, true)),
                0,
                0,
                FaultType.OTHER,
                "partition n1 n3 | n2",
                List.of());
        Judged judged = judged("base", List.of(), events, List.of(split));
        Verdict lost = Verdict.invalid(
                "It is lost.",
                List.of(
                        new Verdict.Evidence(
                                -1,
                                SimTime.millis(300),
                                "n1: committed 2@1 c1#2 write x=2",
                                new TraceEvent.Noted(SimTime.millis(300), N1, new Fact.Commit(2)),
                                new Version(1, 2)),
                        Verdict.Evidence.of(new TraceEvent.Noted(
                                SimTime.millis(600), N2, new Fact.Role("leader", 2)))));
        Meaning term = new Meaning(Meaning.Kind.EPOCH, "term");
        States states = new States(
                List.of(
                        new States.Change(0, N1, "role", "leader"),
                        new States.Change(0, N1, "leads", "yes"),
                        new States.Change(0, N1, "term", "1", term),
                        new States.Change(0, N2, "role", "follower"),
                        new States.Change(SimTime.millis(600), N2, "role", "leader"),
                        new States.Change(SimTime.millis(600), N2, "leads", "yes"),
                        new States.Change(SimTime.millis(600), N2, "term", "2", term)),
                List.of());
        return new Judged(
                judged.variant(),
                judged.run().with(states),
                List.of(finding(Promise.LEADER_COMPLETENESS, lost)),
                List.of(),
                List.of());
    }

    private static TraceEvent append(long atMillis, NodeId node, Version entry, Described content) {
        return new TraceEvent.Noted(
                SimTime.millis(atMillis), node, new Fact.Append(entry, content));
    }

    private static Described write(long number) {
        return to -> to.operation(new NodeId("c1"), number).value(new Command.Write("x", number));
    }

    /**
     * While x=2 is written, c1 reads it and then x=1 again; no read is stale. n1 has the new value
     * from the beginning, n2 when all is over, and n3 never has any.
     */
    public static Judged inversion() {
        Command one = new Command.Write("x", 1);
        Command two = new Command.Write("x", 2);
        List<Operation> operations = List.of(
                versioned(operation(0, one, 500, 504, Outcome.OK), 1),
                versioned(operation(1, two, 1000, 3000, Outcome.OK), 2),
                versioned(operation(2, new Command.Read("x"), 1500, 1501, Outcome.OK), 2),
                versioned(operation(3, new Command.Read("x"), 1700, 1702, Outcome.OK), 1));
        List<TraceEvent> events = List.of(
                noted(501, N1, written(one, 1)),
                noted(501, N1, new Fact.Stored(new Version(1, 1), Holding.TAKEN)),
                noted(502, N1, new Fact.Acknowledged(new Version(1, 1))),
                noted(1001, N1, written(two, 2)),
                noted(1001, N1, new Fact.Stored(new Version(1, 2), Holding.TAKEN)),
                noted(2900, N2, new Fact.Stored(new Version(1, 2), Holding.TAKEN)),
                noted(2950, N1, new Fact.Acknowledged(new Version(1, 2))));
        Judged judged = judged("base", operations, events, List.of());
        Verdict wrong = Verdict.invalid(
                "It is back.",
                operations.stream()
                        .map(proof -> new Verdict.Evidence(
                                proof.id(), proof.invokedNanos(), proof.text()))
                        .toList());
        States states = new States(List.of(new States.Change(0, N1, "role", "replica")), List.of());
        return new Judged(
                judged.variant(),
                judged.run().with(states),
                List.of(finding(Promise.LINEARIZABLE, wrong)),
                List.of(),
                List.of());
    }

    private static Operation versioned(Operation operation, long position) {
        return new Operation(
                operation.id(),
                operation.client(),
                operation.process(),
                operation.command(),
                operation.invokedNanos(),
                operation.returnedNanos(),
                operation.outcome(),
                Value.of(position),
                new Version(1, position),
                new Version(1, position),
                operation.servedBy());
    }

    private static Fact written(Command command, long position) {
        return new Fact.Written(
                new Version(1, position), new NodeId("c1"), command, Value.of(position));
    }

    private static TraceEvent noted(long atMillis, NodeId node, Fact fact) {
        return new TraceEvent.Noted(SimTime.millis(atMillis), node, fact);
    }
}
