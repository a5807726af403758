package dev.anachron.picture.view.chart;

import static dev.anachron.picture.view.chart.SampleParts.N1;
import static dev.anachron.picture.view.chart.SampleParts.N2;
import static dev.anachron.picture.view.chart.SampleParts.N3;
import static dev.anachron.picture.view.chart.SampleParts.change;
import static dev.anachron.picture.view.chart.SampleParts.fault;
import static dev.anachron.picture.view.chart.SampleParts.finding;
import static dev.anachron.picture.view.chart.SampleParts.judged;
import static dev.anachron.picture.view.chart.SampleParts.operation;
import static dev.anachron.picture.view.chart.SampleParts.role;

import dev.anachron.base.ClockLine;
import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Verdict;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.report.Judged;
import dev.anachron.report.Reports;
import dev.anachron.report.content.Report;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Told;
import dev.anachron.spi.NodeState;
import dev.anachron.subject.Promise;
import dev.anachron.trace.States;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Made-up runs for pictures: a small one to compare mark by mark, and a busy one to look at. */
public final class SampleRuns {
    private SampleRuns() {}

    /** Nothing happened at all. */
    public static Judged empty() {
        return judged("base", List.of(), List.of(), List.of());
    }

    /** Three reads, one of them stale, a write, a failure and an unknown outcome. */
    public static Judged small() {
        List<Operation> operations = List.of(
                operation(0, new Command.Write("x", 1), 500, 504, Outcome.OK),
                operation(1, new Command.Read("x"), 1000, 1002, Outcome.OK),
                operation(2, new Command.Write("x", 2), 2500, 3500, Outcome.INFO),
                operation(3, new Command.Read("x"), 4000, 4001, Outcome.OK),
                operation(4, new Command.Write("x", 3), 4500, 4503, Outcome.FAIL),
                operation(5, new Command.Read("x"), 7000, 7002, Outcome.OK));
        return judged(
                "base", operations, dethroning(), List.of(fault(2, 6, "partition n1 | n2 n3")));
    }

    /** The second of three reads returns a value that was overwritten 1.5 s before. */
    public static Judged oneStaleRead() {
        List<Operation> operations = List.of(
                operation(0, new Command.Write("x", 1), 500, 504, Outcome.OK),
                read(1, 1000, 1),
                operation(2, new Command.Write("x", 2), 2496, 2500, Outcome.OK),
                read(3, 4000, 1),
                read(4, 7000, 2));
        return judged(
                "base", operations, dethroning(), List.of(fault(2, 6, "partition n1 | n2 n3")));
    }

    private static Operation read(int id, long atMillis, long value) {
        Command read = new Command.Read("x");
        return operation(id, read, atMillis, atMillis + 2, Outcome.OK)
                .part(read, Outcome.OK, Value.of(value));
    }

    /** What a checker would say about {@link #small}. */
    public static List<ReadStaleness> smallStaleness() {
        List<Operation> operations = small().run().history().operations();
        return List.of(
                new ReadStaleness(operations.get(1), 0, 0),
                new ReadStaleness(operations.get(3), SimTime.millis(1500), 2),
                new ReadStaleness(operations.get(5), 0, 0));
    }

    /** 900 operations in ten seconds, four faults, two of them at once. */
    public static Judged busy() {
        RandomStream random = RandomStream.root(7).child("sample");
        List<Operation> operations = new ArrayList<>();
        Value newest = Value.NIL;
        Value old = Value.NIL;
        for (int id = 0; id < 900; id++) {
            long at = 11L * id + 3;
            Command command = id % 5 == 0 ? new Command.Write("x", id) : new Command.Read("x");
            double millis = 2 + random.exponential(command.readsOnly() ? 1.5 : 5.0);
            boolean cut = at > 2000 && at < 6000 && id % 9 == 0;
            Outcome outcome = cut ? id % 2 == 0 ? Outcome.INFO : Outcome.FAIL : Outcome.OK;
            newest = cut || command.readsOnly() ? newest : Value.of(id);
            old = at > 2400 && at < 6000 ? old : newest;
            Value seen = id % 2 == 0 ? old : newest;
            operations.add(new Operation(
                    id,
                    new NodeId("c" + (1 + id % 2)),
                    1 + id % 2,
                    command,
                    SimTime.millis(at),
                    SimTime.millis(at) + (long) (millis * SimTime.MILLI),
                    outcome,
                    command.readsOnly() && !cut ? seen : Value.NIL,
                    Version.NONE,
                    Version.NONE,
                    N1));
        }
        List<TraceEvent> events = new ArrayList<>(dethroning());
        events.add(change(7000, N2, ProcessChanged.Change.PAUSED));
        events.add(role(7250, N3, "leader", 5));
        events.add(change(7900, N2, ProcessChanged.Change.RESUMED));
        events.add(role(7905, N2, "follower", 5));
        events.add(change(8600, N1, ProcessChanged.Change.CRASHED));
        events.add(change(9100, N1, ProcessChanged.Change.RESTARTED));
        return judged(
                "read-index",
                operations,
                events,
                List.of(
                        fault(2, 6, "partition n1 | n2 n3"),
                        fault(2.2, 3.1, "loss of 20% from all to all"),
                        fault(7, 7.9, "pause n2"),
                        fault(8.6, 9.1, "crash n1"),
                        fault(9.1, 9.1, "restart n1")));
    }

    /** Every read of {@link #busy} in the partition that the old leader answered is stale. */
    public static List<ReadStaleness> busyStaleness() {
        return Staleness.measured(busy().dossier(), "");
    }

    /**
     * Verdicts of every kind: monotonic reads broken, and all that implies them; some undecided or
     * idle.
     */
    public static Judged verdicts() {
        Judged busy = busy();
        List<Judged.Finding> findings = List.of(
                finding(Promise.LINEARIZABLE, Verdict.invalid("It is not.", List.of())),
                finding(Promise.SEQUENTIAL, Verdict.invalid("It is not.", List.of())),
                finding(Promise.CAUSAL, Verdict.invalid("It is not.", List.of())),
                finding(Promise.CAUSAL_CONVERGENCE, Verdict.invalid("It is not.", List.of())),
                finding(Promise.PRAM, Verdict.invalid("It is not.", List.of())),
                finding(Promise.MONOTONIC_READS, Verdict.invalid("It is not.", List.of())),
                finding(Promise.READ_YOUR_WRITES, Verdict.valid("Fine.")),
                finding(Promise.MONOTONIC_WRITES, Verdict.untested("Fine.")),
                finding(Promise.WRITES_FOLLOW_READS, Verdict.valid("Fine.")),
                finding(Promise.CONSISTENT_PREFIX, Verdict.unknown("The budget ended.")),
                finding(Promise.REGULAR, Verdict.invalid("It is not.", List.of())),
                finding(Promise.SAFE, Verdict.valid("Fine.")));
        return new Judged(busy.variant(), busy.run(), findings, List.of(), List.of());
    }

    /** n1's wall clock is a second ahead from 2 s to 4 s; n2's clocks lose a tenth from 5 s on. */
    public static Judged wrongClocks() {
        ClockLine ahead = ClockLine.TRUE.jumping(SimTime.seconds(2), SimTime.SECOND);
        ClockLine slow = ClockLine.TRUE.drifting(SimTime.seconds(5), -SimTime.SECOND / 10);
        return judged(
                "base",
                List.of(),
                List.of(
                        clock(2000, N1, ClockLine.TRUE, ahead),
                        clock(4000, N1, ClockLine.TRUE, ClockLine.TRUE),
                        clock(5000, N2, slow, slow)),
                List.of(fault(2, 4, "clock of n1 jumps by 1s")));
    }

    /**
     * n1 renews its lease in time, and from 3 s on its clock runs at half its speed; n2 had one by
     * its wall clock, and gave it back.
     */
    public static Judged leases() {
        ClockLine slow = ClockLine.TRUE.drifting(SimTime.seconds(3), -SimTime.SECOND / 2);
        Judged judged = judged(
                "base", List.of(), List.of(clock(3000, N1, slow, ClockLine.TRUE)), List.of());
        Run run = judged.run();
        List<States.Leased> leases = List.of(
                leased(1000, N1, new NodeState.Lease("lease", SimTime.seconds(3), false, false)),
                leased(2000, N1, new NodeState.Lease("lease", SimTime.seconds(4), false, false)),
                leased(3000, N2, new NodeState.Lease("lease", SimTime.seconds(9), true, false)),
                leased(3500, N1, new NodeState.Lease("lease", SimTime.millis(4250), false, false)),
                leased(5000, N2, null));
        return new Judged(
                judged.variant(),
                new Run(
                        run.seed(),
                        run.simulatedNanos(),
                        run.events(),
                        run.history(),
                        run.trace(),
                        run.messages(),
                        run.faults(),
                        run.draws(),
                        new States(List.of(), leases)),
                List.of(),
                List.of(),
                List.of());
    }

    private static States.Leased leased(
            long atMillis, NodeId node, NodeState.@Nullable Lease lease) {
        return new States.Leased(SimTime.millis(atMillis), node, "lease", lease);
    }

    private static TraceEvent clock(
            long atMillis, NodeId node, ClockLine monotonic, ClockLine wall) {
        return new TraceEvent.ClockChanged(SimTime.millis(atMillis), node, monotonic, wall, 0);
    }

    /** A report of such runs. */
    public static Report report(Judged... runs) {
        List<Judged> variants = List.of(runs);
        Scenario scenario = new Scenario(
                "sample",
                "How?",
                "",
                List.of(),
                1,
                variants.stream().map(Judged::variant).toList(),
                Told.NOTHING);
        return Reports.of(scenario, 1, "0.1.0", "anachron run sample", variants);
    }

    /** n1 leads; n2 is elected at 2.3 s; n1 goes on believing until 6.1 s. */
    private static List<TraceEvent> dethroning() {
        return List.of(
                role(0, N1, "follower", 0),
                role(210, N1, "leader", 1),
                role(2300, N2, "leader", 3),
                role(6100, N1, "follower", 3));
    }

    /**
     * {@link #small}, whose second read is proved to be wrong by the first write; and the same
     * without it.
     */
    public static Report wrongRead() {
        Judged small = small();
        Verdict wrong = Verdict.invalid(
                "It is old.",
                List.of(
                        new Verdict.Evidence(0, SimTime.millis(504), "c1 write x=1"),
                        new Verdict.Evidence(3, SimTime.millis(4000), "c1 read x → nil")));
        return report(
                new Judged(
                        small.variant(),
                        small.run(),
                        List.of(finding(Promise.LINEARIZABLE, wrong)),
                        List.of(),
                        List.of()),
                judged("idle", List.of(), List.of(), List.of()));
    }
}
