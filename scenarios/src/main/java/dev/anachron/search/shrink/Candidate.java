package dev.anachron.search.shrink;

import dev.anachron.base.Command;
import dev.anachron.base.LogRequest;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.section.FinalReadsReader;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.run.blame.ForcedDeliveries;
import dev.anachron.run.blame.ForcedDeliveries.MessageOnLink;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.scenario.Setup.ScriptStep;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A scenario that the shrinker tries. Its methods make changed copies, and give its set-up and its
 * YAML.
 *
 * @param frame all parts except its script
 * @param steps the lines of the script
 * @param through the messages that get through, although its only fault loses all
 */
record Candidate(EditableScenario frame, List<ScriptStep> steps, SortedSet<MessageOnLink> through) {
    private static final List<String> SCRIPTED = List.of(
            "read",
            "write",
            "add",
            "cas",
            "put-if-absent",
            "delete",
            "insert",
            "remove",
            "acquire",
            "release",
            "generate",
            "send",
            "poll",
            "commit-offsets",
            "list-offsets",
            "transaction");

    private static final String FAULTS = "faults";
    private static final String EXCEPT = "faults.1.loss.except";

    Candidate {
        steps = List.copyOf(steps);
    }

    /** A candidate whose faults spare no message. */
    Candidate(EditableScenario frame, List<ScriptStep> steps) {
        this(frame, steps, Collections.emptySortedSet());
    }

    Candidate with(UnaryOperator<EditableScenario> change) {
        return new Candidate(change.apply(frame), steps, through);
    }

    /** The candidate with this YAML at a path of its frame. */
    Candidate with(String path, String value) {
        return new Candidate(frame.with(path, value), steps, through);
    }

    Candidate without(String path) {
        return new Candidate(frame.without(path), steps, through);
    }

    Candidate withSeed(long seed) {
        return new Candidate(frame.withText("seed", Long.toString(seed)), steps, through);
    }

    /** The faults as they are written, in their order. */
    List<WrittenFault> faults() {
        return frame.at(FAULTS) instanceof Tree.Items list
                ? list.items().stream().map(WrittenFault::new).toList()
                : List.of();
    }

    Candidate withFaults(List<WrittenFault> faults) {
        if (faults.isEmpty()) {
            return without(FAULTS);
        }
        List<Tree> items = faults.stream().map(WrittenFault::tree).toList();
        Tree list = new Tree.Items(items.getFirst().place(), items);
        return new Candidate(frame.with(FAULTS, list), steps, through);
    }

    Candidate with(List<ScriptStep> others) {
        return new Candidate(frame, others, through);
    }

    Candidate sparing(Collection<MessageOnLink> messages) {
        return new Candidate(frame, steps, new TreeSet<>(messages));
    }

    long seed() {
        return frame.seed();
    }

    /** The set-up; empty if the scenario is invalid. */
    Optional<Setup> setup() {
        return frame.setup().filter(this::seesAskedNodes).map(setup -> {
            List<PlannedFault> faults = new ArrayList<>(setup.faults());
            if (spares()) {
                faults.add(new PlannedFault(0, SimTime.NEVER, ForcedDeliveries.all(through)));
            }
            return new Setup(
                    setup.durationNanos(),
                    setup.cluster(),
                    setup.network(),
                    setup.clients(),
                    steps.stream()
                            .filter(step -> step.atNanos() <= setup.durationNanos()
                                    && step.atNanos() < setup.finalReads().healNanos())
                            .filter(step -> setup.clients().stream()
                                    .anyMatch(
                                            client -> client.settings().id().equals(step.client())))
                            .toList(),
                    faults,
                    setup.finalReads(),
                    setup.measuring(),
                    setup.grown());
        });
    }

    private boolean seesAskedNodes(Setup setup) {
        return setup.clients().stream()
                .map(Setup.ClientPlan::settings)
                .allMatch(client -> steps.stream()
                        .filter(step -> step.asks() != null && step.client().equals(client.id()))
                        .allMatch(step -> client.sees().contains(step.asks())));
    }

    /** The number of its operations, without final reads. */
    long operations() {
        Setup setup = setup().orElseThrow();
        return hasWorkloads(setup)
                ? operations(setup, Simulation.of(setup, seed()).withoutTrace().run())
                        .size()
                : setup.script().size();
    }

    static List<Operation> operations(Setup setup, Run run) {
        return run.history().operations().stream()
                .filter(operation ->
                        operation.invokedNanos() < setup.finalReads().healNanos())
                .toList();
    }

    static boolean hasWorkloads(Setup setup) {
        return setup.clients().stream().anyMatch(client -> client.workload() != null);
    }

    Run run() {
        return Simulation.run(setup().orElseThrow(), seed());
    }

    /** The scenario with its script, as YAML. */
    String yaml() {
        String script = steps.stream()
                .map(Candidate::text)
                .collect(Collectors.joining(",\n", "[\n", "\n]"));
        EditableScenario scripted = steps.isEmpty() ? frame : frame.with("script", script);
        return (spares() ? scripted.with(EXCEPT, sparedNumbers()) : scripted).yaml();
    }

    private boolean spares() {
        return !through.isEmpty() && frame.size(FAULTS) == 1;
    }

    /** The numbers of the spared messages in the candidate's own run. */
    private String sparedNumbers() {
        ForcedDeliveries.Counter counter = new ForcedDeliveries.Counter();
        return run().trace()
                .of(Sent.class)
                .filter(sent -> ForcedDeliveries.Counter.counts(sent)
                        && through.contains(counter.next(sent)))
                .map(sent -> Long.toString(sent.id()))
                .collect(Collectors.joining(", ", "[", "]"));
    }

    /** Whether a script can contain the command. */
    static boolean scripted(Command command) {
        return SCRIPTED.contains(command.function());
    }

    private static String text(ScriptStep step) {
        String level =
                step.level() == null ? "" : ", consistency: " + step.level().text();
        return "{ at: " + Quantities.durationText(step.atNanos()) + ", client: " + step.client()
                + ", "
                + function(step.command()) + ": " + argument(step.command()) + level
                + (step.asks() == null ? "" : ", asks: " + step.asks()) + " }";
    }

    private static String function(Command command) {
        return isLocked(command) ? "locked-write" : command.function();
    }

    static ScriptStep withCommand(ScriptStep step, Command command) {
        return new ScriptStep(step.atNanos(), step.client(), command, step.level(), step.asks());
    }

    static boolean isLocked(Command command) {
        return command instanceof Command.Write write && write.fenced();
    }

    private static String argument(Command command) {
        if (command instanceof Command.Transaction
                || (command instanceof LogRequest && !(command instanceof LogRequest.Send))) {
            return command.argument();
        }
        if (command.argument().isEmpty() || command.locks()) {
            return command.key();
        }
        String argument = command instanceof Command.CompareAndSet cas
                ? "[" + cas.expected().text() + ", " + cas.value().text() + "]"
                : command.argument();
        return "{ " + command.key() + ": " + argument + " }";
    }

    /** The candidate with the default names of nodes: n1, n2, and so on. */
    Candidate renumbered(List<NodeId> nodes) {
        String yaml = frame.yaml();
        List<ScriptStep> asking = steps;
        for (int i = 0; i < nodes.size() && through.isEmpty(); i++) {
            NodeId node = nodes.get(i);
            NodeId renamed = new NodeId("n" + (i + 1));
            if (node.name().matches("n\\d+")) {
                yaml = yaml.replaceAll("\\b" + node + "\\b", renamed.name());
                asking = asking.stream()
                        .map(step -> node.equals(step.asks()) ? step.asking(renamed) : step)
                        .toList();
            }
        }
        return new Candidate(frame.rewritten(yaml), asking, through);
    }

    /**
     * This candidate, and if that differs, one with at most this many replicas, and with quorums of
     * at most their majority.
     */
    List<Candidate> alsoWithMajorities(int nodes) {
        EditableScenario smaller = frame;
        for (String key : List.of("replicas", "read-quorum", "write-quorum")) {
            String path = "cluster.settings." + key;
            int most = key.equals("replicas") ? nodes : nodes / 2 + 1;
            if (frame.text(path).matches("\\d{1,9}") && Integer.parseInt(frame.text(path)) > most) {
                smaller = smaller.with(path, Integer.toString(most));
            }
        }
        return smaller.yaml().equals(frame.yaml())
                ? List.of(this)
                : List.of(this, new Candidate(smaller, steps, through));
    }

    // Time

    /**
     * The times of all events in the scenario, including its end, in order and without repetition.
     */
    List<Long> moments(Setup setup) {
        List<Long> moments = new ArrayList<>();
        steps.forEach(step -> moments.add(step.atNanos()));
        for (int i = 1; i <= frame.size(FAULTS); i++) {
            var fault = setup.faults().get(i - 1);
            moments.add(fault.atNanos());
            if (fault.when() == null && !frame.text("faults." + i + ".for").isEmpty()) {
                moments.add(fault.atNanos() + fault.forNanos());
            }
        }
        moments.add(endNanos(setup));
        return moments.stream()
                .filter(at -> at <= setup.finalReads().healNanos())
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * The end of what can be shortened. The wait for final reads cannot, since any store is stale
     * without it.
     */
    static long endNanos(Setup setup) {
        return Math.min(setup.durationNanos(), setup.finalReads().healNanos());
    }

    /** The frame with another {@link #endNanos}. */
    static EditableScenario ending(EditableScenario frame, Setup setup, long nanos) {
        EditableScenario ended = frame.with(
                "duration",
                Quantities.durationText(nanos + setup.durationNanos() - endNanos(setup)));
        return setup.endsWithReads()
                ? ended.with(FinalReadsReader.KEY + ".heal", Quantities.durationText(nanos))
                : ended;
    }

    /** The candidate with other times. */
    Candidate moved(Setup setup, LongUnaryOperator to) {
        EditableScenario moved = ending(frame, setup, to.applyAsLong(endNanos(setup)));
        for (int i = 1; i <= frame.size(FAULTS); i++) {
            var fault = setup.faults().get(i - 1);
            long at = to.applyAsLong(fault.atNanos());
            if (fault.when() == null || at > 0) {
                moved = moved.withText("faults." + i + ".at", Quantities.durationText(at));
            }
            String lasting = "faults." + i + ".for";
            if (fault.when() == null && !frame.text(lasting).isEmpty()) {
                long end = to.applyAsLong(fault.atNanos() + fault.forNanos());
                moved = moved.with(lasting, Quantities.durationText(Math.max(0, end - at)));
            }
        }
        return new Candidate(
                moved,
                steps.stream()
                        .map(step -> step.at(to.applyAsLong(step.atNanos())))
                        .toList(),
                through);
    }
}
