package dev.anachron.check.order.verdict;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Effect;
import dev.anachron.check.TimedEvidence;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.dependency.Source;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.graph.ShortestCycle;
import dev.anachron.check.order.graph.ShortestCycle.PathStep;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Explains a breach: a few operations that contradict each other, and a sentence that says why. */
public final class Witness {
    private final Order order;
    private final Dependencies deps;
    private final OperationWords words;
    private final SortedSet<Integer> named = new TreeSet<>();
    private final Deque<Integer> edgesToJustify = new ArrayDeque<>();

    private final IntFunction<List<PathStep>> outsideSteps;

    private Witness(Order order, IntFunction<List<PathStep>> outsideSteps) {
        this.order = order;
        this.outsideSteps = outsideSteps;
        this.deps = order.dependencies();
        this.words = deps.history().words();
    }

    /** The verdict on an order with a cycle. */
    public static Verdict circular(Order order) {
        return circular(order, edge -> List.of());
    }

    /**
     * The verdict on an order with a cycle, some of whose edges follow from steps outside of it.
     *
     * @param outsideSteps by edge, the steps from its start to its read; empty if the order has
     *     them
     */
    public static Verdict circular(Order order, IntFunction<List<PathStep>> outsideSteps) {
        return new Witness(order, outsideSteps).cycle(ShortestCycle.shortest(order));
    }

    /**
     * The verdict on a read that cannot include all of some changes.
     *
     * @param paths for each change, the steps from it to the read
     * @param grounds further operations that the proof needs
     */
    public static Verdict lacking(Dependencies deps, List<List<PathStep>> paths, int[] grounds) {
        Witness witness = new Witness(Order.empty(deps), edge -> List.of());
        paths.forEach(path -> path.forEach(witness::name));
        for (int ground : grounds) {
            witness.named.add(ground);
        }
        return witness.verdict(
                paths.stream().map(witness::describe).collect(Collectors.joining("; "))
                        + ": the answer lacks "
                        + paths.stream()
                                .map(path -> witness.brief(path.getFirst().from()))
                                .collect(Collectors.joining(" or "))
                        + ".");
    }

    private Verdict cycle(List<PathStep> cycle) {
        List<PathStep> reasoned = cycle.stream().filter(this::hasReason).toList();
        cycle.forEach(this::name);
        reasoned.forEach(step -> edgesToJustify.add(step.edge()));
        String sentence = reasoned.size() == 1
                ? oneRead(cycle, reasoned.getFirst())
                : reasoned.isEmpty() ? wholeCycle(cycle) : severalReads(cycle);
        justify();
        return verdict(sentence);
    }

    private void name(PathStep step) {
        named.add(step.from());
        named.add(step.to());
    }

    private Verdict verdict(String sentence) {
        return Verdict.invalid(
                sentence,
                named.stream().map(operation -> evidence(deps, operation)).toList());
    }

    /** Whether a read demands this step: its answer would be wrong if the step were reversed. */
    private boolean hasReason(PathStep step) {
        return step.edge() >= 0 && order.why(step.edge()) >= 0;
    }

    /**
     * Adds to the evidence the operations that explain the edges of the cycle, then those that
     * explain their edges, and so on.
     */
    private void justify() {
        SortedSet<Integer> done = new TreeSet<>();
        while (!edgesToJustify.isEmpty()) {
            int edge = edgesToJustify.remove();
            if (done.add(edge)) {
                int read = order.why(edge);
                named.add(read);
                if (deps.source(read) >= 0) {
                    named.add(deps.source(read));
                }
                nameMiddle(edge);
                for (PathStep step : deps.shows(read) ? stepsToLackingRead(edge) : reason(edge)) {
                    name(step);
                    if (hasReason(step)) {
                        edgesToJustify.add(step.edge());
                    }
                }
            }
        }
    }

    /** If a read lacks a change that came before it, the steps from the change to the read. */
    private List<PathStep> stepsToLackingRead(int edge) {
        int read = order.why(edge);
        return order.from(edge) == read ? pathBefore(order.to(edge), read, edge) : List.of();
    }

    /** If a list gained an element in its middle, names the later read that shows it. */
    private void nameMiddle(int edge) {
        int read = order.why(edge);
        for (int later = read + 1; deps.shows(read) && later < deps.size(); later++) {
            boolean same = deps.shows(later)
                    && deps.object(later) == deps.object(read)
                    && deps.clientOrder().precedes(read, later);
            if (same && order.from(edge) != read && deps.saw(later, order.to(edge))) {
                if (!deps.showsPrefix(read, later)) {
                    named.add(later);
                }
                return;
            }
        }
    }

    /**
     * The steps that explain an edge. If the edge starts at its read, they lead from the change
     * that the read saw to the end of the edge; otherwise from the start of the edge to the read.
     */
    private List<PathStep> reason(int edge) {
        int read = order.why(edge);
        int source = deps.source(read);
        List<PathStep> steps = outsideSteps.apply(edge);
        if (deps.shows(read) || !steps.isEmpty()) {
            return steps;
        }
        if (order.from(edge) != read) {
            return pathBefore(order.from(edge), read, edge);
        }
        return source >= 0 ? pathBefore(source, order.to(edge), edge) : List.of();
    }

    private List<PathStep> pathBefore(int from, int to, int edge) {
        return Objects.requireNonNullElse(ShortestCycle.path(order, from, to, edge), List.of());
    }

    /**
     * Words a cycle that one read causes:
     * {@code c1 read x → nil, after it had read y → 1, which c2 wrote after it had read x → 1}.
     */
    private String oneRead(List<PathStep> cycle, PathStep step) {
        List<PathStep> back = restOfCycle(cycle, step);
        int read = order.why(step.edge());
        List<PathStep> story = new ArrayList<>();
        if (step.from() == read) {
            story.addAll(reason(step.edge()));
            story.addAll(back);
        } else {
            story.addAll(back);
            story.addAll(reason(step.edge()));
        }
        if (deps.shows(read)) {
            return describe(story)
                    + (step.from() == read
                            ? ": " + brief(step.to()) + " is not in it."
                            : ": yet " + text(read) + ".");
        }
        int newer = step.from() == read ? step.to() : step.from();
        String telling = story.isEmpty() ? text(read) : describe(story);
        return telling + ": "
                + (deps.source(read) >= 0
                        ? valueLeftBy(deps.source(read)) + " had been overwritten by "
                                + valueLeftBy(newer)
                        : deps.operation(newer).client().owner() + " had changed "
                                + deps.operation(newer).command().key() + " before")
                + ".";
    }

    /** The cycle without one step, from the end of that step to its start. */
    private static List<PathStep> restOfCycle(List<PathStep> cycle, PathStep without) {
        int at = cycle.indexOf(without);
        List<PathStep> turned = new ArrayList<>(cycle.subList(at + 1, cycle.size()));
        turned.addAll(cycle.subList(0, at));
        return turned;
    }

    private String wholeCycle(List<PathStep> cycle) {
        return describe(cycle) + ": this is a cycle.";
    }

    private String severalReads(List<PathStep> cycle) {
        String reasons = cycle.stream()
                .map(step -> hasReason(step) ? describeReason(step) : describe(List.of(step)))
                .collect(Collectors.joining("; "));
        return reasons + ": no order allows all of this.";
    }

    private String describeReason(PathStep step) {
        List<PathStep> reason = reason(step.edge());
        String telling = reason.isEmpty() ? text(order.why(step.edge())) : describe(reason);
        if (order.from(step.edge()) == order.why(step.edge()) && !reason.isEmpty()) {
            telling = text(order.why(step.edge())) + ", while " + telling;
        }
        return telling + ", so that " + brief(step.from()) + " came before " + brief(step.to());
    }

    /** Tells the steps in one sentence, from the last to the first. */
    private String describe(List<PathStep> path) {
        PathStep last = path.getLast();
        StringBuilder text = new StringBuilder(text(last.to()));
        for (int i = path.size() - 1; i >= 0; i--) {
            PathStep step = path.get(i);
            Operation before = deps.operation(step.from());
            if (hasReason(step)) {
                text.append(", which comes after ").append(brief(step.from())).append(" since ");
                text.append(text(order.why(step.edge())));
            } else if (shows(step)) {
                text.append(", which shows ").append(brief(step.from()));
            } else if (deps.source(step.to()) == step.from()) {
                text.append(
                        deps.operation(step.to()).isRead()
                                ? ", which " + before.client().owner() + " " + pastVerb(before)
                                : ", which found " + brief(step.from()));
            } else if (ownOrder(step)) {
                text.append(" after it had ").append(pastPerfect(before));
            } else {
                text.append(
                                deps.history().circumstances().leaderless()
                                        ? ", which the store counts as newer than "
                                        : ", which the store applied after ")
                        .append(brief(step.from()));
            }
        }
        return text.toString();
    }

    /** Whether the step leads to an answer that includes a change, perhaps among others. */
    private boolean shows(PathStep step) {
        return deps.source(step.to()) == Source.UNKNOWN
                ? deps.observes(step.to())
                        && deps.isChange(step.from())
                        && deps.object(step.from()) == deps.object(step.to())
                        && !deps.knowledge().byStore()
                        && !ownOrder(step)
                : deps.shows(step.to()) && deps.saw(step.to(), step.from());
    }

    /**
     * Whether the step follows the client's own order. The store can have applied two changes of
     * one client in reverse; operations are numbered in the order of their invocation.
     */
    private boolean ownOrder(PathStep step) {
        return deps.clientOrder().precedes(step.from(), step.to())
                || (step.from() < step.to()
                        && deps.operation(step.from())
                                .client()
                                .equals(deps.operation(step.to()).client()));
    }

    /** {@code read x → 1}, {@code written x=1}. */
    private String pastPerfect(Operation operation) {
        if (operation.command() instanceof Command.Write write) {
            return "written " + write.key() + "=" + write.value().text();
        }
        String text = words.withResult(operation);
        return operation.isRead() ? text : "done " + text;
    }

    /** The verb for what a change did to its object. */
    private static String pastVerb(Operation operation) {
        return switch (operation.command()) {
            case Command.Write _ -> "wrote";
            case Command.Delete _ -> "deleted";
            default -> "left";
        };
    }

    private String text(int operation) {
        return words.text(deps.operation(operation));
    }

    private String brief(int operation) {
        Operation named = deps.operation(operation);
        return named.client().owner() + "'s " + words.command(named);
    }

    /** {@code x=1}: the value that a change left. */
    private String valueLeftBy(int change) {
        Operation operation = deps.operation(change);
        Value written = Effect.of(operation);
        return written == null ? brief(change) : operation.command().key() + "=" + written.text();
    }

    /** The operations as evidence. */
    public static List<Evidence> evidence(Dependencies deps, int[] operations) {
        return Arrays.stream(operations)
                .mapToObj(operation -> evidence(deps, operation))
                .toList();
    }

    static Evidence evidence(Dependencies deps, int operation) {
        return TimedEvidence.of(deps.operation(operation), deps.history().words());
    }
}
