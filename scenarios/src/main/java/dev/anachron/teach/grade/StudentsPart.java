package dev.anachron.teach.grade;

import dev.anachron.base.NodeId;
import dev.anachron.check.Measures;
import dev.anachron.engine.Run;
import dev.anachron.fault.process.Upgrade;
import dev.anachron.history.Operation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.course.Lab;
import dev.anachron.load.yaml.Problem;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.scenario.Setup.Version;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a task really runs the student's code, and that this code did some work in a run.
 * Otherwise the task must give no points.
 *
 * @param protocols the names of the student's protocols
 */
record StudentsPart(List<String> protocols) {

    /** Refuses a task whose points do not depend on the student's code. */
    void check(Lab.Task task, Scenario scenario) throws InvalidScenarioException {
        if (scenario.variants().stream().noneMatch(this::runsIn)) {
            throw refusal(
                    task,
                    "never runs the student's code; expected "
                            + (protocols.isEmpty()
                                    ? "--with and the student's file"
                                    : "nodes with the protocol '" + String.join("' or '", protocols)
                                            + "'"));
        }
        if (scenario.variants().stream().noneMatch(this::isGraded)) {
            throw refusal(
                    task,
                    "expects nothing of the student's code; expected for example"
                            + " expect: { availability: \">= 95%\" }");
        }
    }

    private static InvalidScenarioException refusal(Lab.Task task, String text) {
        return new InvalidScenarioException(List.of(new Problem(
                task.scenario().name(), 1, 1, "the task '" + task.title() + "' " + text)));
    }

    /** Whether a variant expects something of the student's code. */
    boolean isGraded(Variant variant) {
        return runsIn(variant) && !variant.expectations().isEmpty();
    }

    private boolean runsIn(Variant variant) {
        Cluster cluster = variant.setup().cluster();
        return upgradesToStudents(variant)
                || cluster.nodes().stream().anyMatch(node -> isStudents(cluster.version(node)));
    }

    private boolean upgradesToStudents(Variant variant) {
        return variant.setup().faults().stream()
                .anyMatch(planned -> planned.fault() instanceof Upgrade upgrade
                        && isStudents(variant.setup().cluster().versions().get(upgrade.version())));
    }

    private boolean isStudents(@Nullable Version version) {
        return version != null && protocols.contains(version.protocol().name());
    }

    /**
     * Whether the student's nodes did something in a graded run. Nodes that do nothing meet many
     * bounds.
     */
    boolean workedIn(List<Judged> runs) {
        return runs.stream()
                .filter(run -> isGraded(run.variant()))
                .anyMatch(run -> served(run) && acted(run));
    }

    /** Whether an operation succeeded, unless there was none or the task allows all to fail. */
    private static boolean served(Judged judged) {
        List<Operation> operations = judged.operations();
        return operations.isEmpty()
                || operations.stream().anyMatch(Operation::ok)
                || judged.variant().expectations().stream()
                        .anyMatch(StudentsPart::capsAvailability);
    }

    private static boolean capsAvailability(Expectation expectation) {
        return expectation.subject().is(Measures.AVAILABILITY)
                && expectation.demand() instanceof Expectation.Compares bound
                && bound.relation() != Expectation.Relation.AT_LEAST
                && bound.relation() != Expectation.Relation.MORE;
    }

    /** Whether a node sent a message or noted a fact while it ran the student's code. */
    private boolean acted(Judged judged) {
        Cluster cluster = judged.setup().cluster();
        Run run = judged.run();
        List<NodeId> fromStart = cluster.nodes().stream()
                .filter(node -> !cluster.shards().routers().contains(node))
                .filter(node -> isStudents(cluster.version(node)))
                .toList();
        return actedSince(0, fromStart, run)
                || (upgradesToStudents(judged.variant())
                        && run.faults().stream()
                                .anyMatch(fault -> fault.type() == FaultType.UPGRADE
                                        && actedAfterRestart(fault, run)));
    }

    private static boolean actedAfterRestart(FaultReport upgrade, Run run) {
        return run
                .trace()
                .of(ProcessChanged.class)
                .filter(event -> event.change() == ProcessChanged.Change.RESTARTED
                        && event.fault() == upgrade.number())
                .toList()
                .stream()
                .anyMatch(event -> actedSince(event.atNanos(), List.of(event.node()), run));
    }

    private static boolean actedSince(long nanos, List<NodeId> nodes, Run run) {
        return run.trace()
                        .of(Sent.class)
                        .anyMatch(sent -> sent.atNanos() >= nanos && nodes.contains(sent.from()))
                || run.trace()
                        .of(Noted.class)
                        .anyMatch(
                                noted -> noted.atNanos() >= nanos && nodes.contains(noted.node()));
    }
}
