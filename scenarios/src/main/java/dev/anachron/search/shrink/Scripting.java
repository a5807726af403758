package dev.anachron.search.shrink;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Overlaps;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.SingleClients;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.run.bounded.Promises;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.ScriptStep;
import dev.anachron.subject.Promise;
import dev.anachron.trace.TraceEvent;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A step of shrinking: replaces workloads by a script of the same operations. A script's client
 * sends one operation at a time, so each further connection of an open client becomes a client of
 * its own. The operations that prove the violation stay with the client itself unless they overlap,
 * since a promise about its session may need them together.
 */
final class Scripting {
    private static final List<String> WORKLOAD_KEYS =
            List.of("workload", "rate", "arrivals", "waits", "from", "until", "think");

    /**
     * The scripts that are tried keep every 1024th further connection, then every 256th, and so on.
     */
    private static final List<Integer> STRIDES = List.of(1024, 256, 64, 16, 8, 4, 2, 1);

    /** The number of other seeds that are tried if a script changes the course of chance. */
    private static final int SEEDS = 20;

    private final Trying trying;
    private final Candidate original;
    private final Setup setup;

    Scripting(Trying trying) {
        this.trying = trying;
        this.original = trying.smallest();
        this.setup = original.setup().orElseThrow();
    }

    void write() {
        List<ScriptStep> steps = steps();
        if (!steps.stream().allMatch(step -> Candidate.scripted(step.command()))) {
            return;
        }
        List<NodeId> connections = steps.stream()
                .map(ScriptStep::client)
                .filter(NodeId::isConnection)
                .distinct()
                .toList();
        List<Candidate> scripts = STRIDES.stream()
                .map(stride -> IntStream.range(0, connections.size())
                        .filter(i -> (i + 1) % stride == 0)
                        .mapToObj(connections::get)
                        .toList())
                .distinct()
                .map(kept -> script(steps, kept))
                .filter(script -> script.setup().isPresent())
                .flatMap(script -> Stream.of(withoutAsks(script), script))
                .toList();
        if (!scripts.isEmpty() && !trying.adoptFirstFailing(scripts)) {
            Candidate fullest = scripts.getLast();
            if (!trying.adoptFirstFailing(interrupted(withoutAsks(fullest)))) {
                trying.adoptFirstFailing(IntStream.rangeClosed(1, SEEDS)
                        .mapToObj(fullest::withSeed)
                        .toList());
            }
        }
    }

    private Candidate withoutAsks(Candidate script) {
        return script.with(script.steps().stream()
                .map(step -> original.steps().contains(step) ? step : step.asking(null))
                .toList());
    }

    /** The script of the clients themselves, and of these further connections. */
    private Candidate script(List<ScriptStep> steps, List<NodeId> connections) {
        EditableScenario frame = connections.isEmpty()
                ? original.frame()
                : SingleClients.ofAllGroups(original.frame(), setup);
        for (int i = 1; i <= frame.size("clients"); i++) { // one entry may be a group of clients
            for (String key : WORKLOAD_KEYS) {
                frame = frame.without("clients." + i + "." + key);
            }
        }
        for (ClientPlan client : setup.clients()) {
            NodeId owner = client.settings().id();
            frame = SingleClients.withCopies(
                    frame,
                    owner.name(),
                    connections.stream()
                            .filter(connection -> connection.owner().equals(owner))
                            .map(connection -> asClient(connection).name())
                            .toList());
        }
        return new Candidate(
                frame,
                steps.stream()
                        .filter(step -> !step.client().isConnection()
                                || connections.contains(step.client()))
                        .map(step -> step.by(asClient(step.client())))
                        .toList());
    }

    /** {@code c_2} for {@code c~2}, which is no name in a scenario. */
    private static NodeId asClient(NodeId connection) {
        return new NodeId(connection.name().replace('~', '_'));
    }

    /** All operations as steps, each with the node that was asked first. */
    private List<ScriptStep> steps() {
        Run run = original.run();
        Map<Integer, NodeId> asked = firstAsked(run);
        List<Operation> operations = Candidate.operations(setup, run);
        List<Operation> proof = Overlaps.apart(proof(run));
        List<ScriptStep> steps = new ArrayList<>(original.steps());
        for (ClientPlan client : setup.clients()) {
            if (client.workload() != null) {
                steps.removeIf(step -> step.client().equals(client.settings().id()));
                steps.addAll(steps(client, operations, asked, proof));
            }
        }
        steps.sort(Comparator.comparingLong(ScriptStep::atNanos));
        return steps;
    }

    /**
     * The operations that the verdicts on the expected promises name. Without further connections
     * they are not needed.
     */
    private List<Operation> proof(Run run) {
        if (run.history().operations().stream()
                .noneMatch(operation -> operation.client().isConnection())) {
            return List.of();
        }
        List<Promise> promises = Checkers.GENERAL.stream()
                .map(Checker::promise)
                .filter(promise -> original.frame().keys("expect").contains(promise.key()))
                .toList();
        return Promises.verdicts(promises, run).values().stream()
                .filter(verdict -> verdict.status() == Verdict.Status.INVALID)
                .flatMap(verdict -> verdict.evidence().stream())
                .filter(evidence -> evidence.operation() >= 0)
                .flatMap(evidence -> run.history().find(evidence.operation()).stream())
                .distinct()
                // The wrong answer ends last, and what it missed had ended before.
                .sorted(Comparator.comparingLong(
                        (Operation operation) -> operation.ok() ? -operation.returnedNanos() : 0))
                .toList();
    }

    /**
     * Who sends an operation in the script. One of the proof moves to the client itself, and swaps
     * with those that overlap it there.
     */
    private static NodeId sender(Operation operation, List<Operation> proof) {
        return proof.contains(operation)
                ? operation.client().owner()
                : proof.stream()
                        .filter(request -> !operation.client().isConnection()
                                && Overlaps.between(request, operation))
                        .map(Operation::client)
                        .findFirst()
                        .orElse(operation.client());
    }

    private static Map<Integer, NodeId> firstAsked(Run run) {
        Map<NodeId, Integer> unsent = new HashMap<>();
        Map<Integer, NodeId> asked = new HashMap<>();
        for (TraceEvent event : run.trace().events()) {
            if (event instanceof TraceEvent.Invoked invoked) {
                unsent.put(invoked.client(), invoked.operation());
            } else if (event instanceof TraceEvent.Sent sent && unsent.containsKey(sent.from())) {
                asked.put(unsent.remove(sent.from()), sent.to());
            }
        }
        return asked;
    }

    private static List<ScriptStep> steps(
            ClientPlan client,
            List<Operation> operations,
            Map<Integer, NodeId> asked,
            List<Operation> proof) {
        List<ScriptStep> steps = new ArrayList<>();
        long answeredNanos = 0;
        for (Operation operation : operations) {
            if (operation.client().owner().equals(client.settings().id())) {
                Command command = operation.command();
                long at = operation.invokedNanos();
                if (Candidate.isLocked(command)) {
                    Command.Write write = (Command.Write) command;
                    command =
                            new Command.Write(write.key(), write.value(), Command.Write.OWN_TOKEN);
                    // A step of a script checks the clock and writes at once; the workload works,
                    // checks the clock, and writes later.
                    at = answeredNanos + client.workloadSettings().duration("work");
                }
                steps.add(new ScriptStep(
                        at, sender(operation, proof), command, null, asked.get(operation.id())));
                answeredNanos = operation.returnedNanos();
            }
        }
        return steps;
    }

    /**
     * Moves a pause between a client's check of its clock and its write into the step that does
     * both.
     */
    private static List<Candidate> interrupted(Candidate scripted) {
        List<Candidate> interrupted = new ArrayList<>();
        for (int i = 1; i <= scripted.frame().size("faults"); i++) {
            String fault = "faults." + i;
            boolean timersFirst =
                    scripted.frame().at(fault + ".pause") instanceof Tree.Mapping pause
                            && pause.value("timers-first") != null;
            String paused = scripted.frame().text(fault + (timersFirst ? ".pause.on" : ".pause"));
            for (ScriptStep step : scripted.steps()) {
                if (Candidate.isLocked(step.command())
                        && paused.equals(step.client().name())) {
                    String before = Quantities.durationText(step.atNanos() - SimTime.MILLI);
                    interrupted.add(scripted.with(frame -> frame.with(fault + ".at", before)
                            .with(fault + ".pause", "{ on: " + paused + ", within: handler }")));
                }
            }
        }
        return interrupted;
    }
}
