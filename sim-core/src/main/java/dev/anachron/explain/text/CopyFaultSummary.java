package dev.anachron.explain.text;

import dev.anachron.base.Enumerations;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.Copy;
import dev.anachron.explain.Path;
import dev.anachron.explain.Step;
import dev.anachron.explain.Tally;
import dev.anachron.history.Operation;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words the faults within the cause of one story, so that each needed fault is named once. */
final class CopyFaultSummary {

    private static final int FAULTS_AT_MOST = 3;
    private static final List<FaultType> OF_NODES =
            List.of(FaultType.DISK, FaultType.CLOCK, FaultType.SLOWNESS, FaultType.BYZANTINE);

    private final Notation say;
    private final Claims story;
    private final Set<FaultType> named = new TreeSet<>();

    CopyFaultSummary(Notation say, Claims story) {
        this.say = say;
        this.story = story;
    }

    /** Notes that the cause names this kind of fault in its own words. */
    void mention(FaultType type) {
        named.add(type);
    }

    boolean needs(FaultType type) {
        return way().stream()
                .flatMap(way -> way.faults().stream())
                .anyMatch(strike -> strike.description().type() == type);
    }

    /** Of several ways, one whose fault the cause has named. */
    private Optional<Conclusion.Cause.Way> way() {
        List<Conclusion.Cause.Way> ways =
                story.first(Conclusion.Cause.class).map(Conclusion.Cause::ways).orElse(List.of());
        return ways.stream()
                .filter(way -> ways.size() == 1 || way.faults().stream().anyMatch(this::isNamed))
                .findFirst()
                .or(() -> ways.stream()
                        .filter(way -> way.faults().stream().allMatch(this::isTold))
                        .findFirst());
    }

    private boolean isTold(FaultChanged strike) {
        return story.all(Step.Fault.class).anyMatch(told -> told.event().equals(strike))
                || story.all(Step.Processes.class).anyMatch(some -> some.fault() == strike.fault());
    }

    private boolean isNamed(FaultChanged strike) {
        return named.contains(strike.description().type());
    }

    /** The mechanism, and the needed faults that it does not name. */
    String withOthers(String mechanism) {
        List<String> others = way().stream()
                .flatMap(way -> Stream.concat(
                        way.faults().stream().filter(one -> !isNamed(one)).map(this::fault),
                        way.clocks().stream()
                                .filter(node -> !named.contains(FaultType.CLOCK))
                                .map(node -> "the wrong clock of " + say.name(node))))
                .distinct()
                .toList();
        if (others.isEmpty()) {
            return mechanism;
        }
        return mechanism
                + (others.size() == 1 ? "; the trigger was " : "; the triggers were ")
                + (others.size() > FAULTS_AT_MOST ? "several faults" : Enumerations.all(others));
    }

    private String fault(FaultChanged strike) {
        return "the " + strike.description().type().noun()
                + story.all(Step.Processes.class)
                        .filter(some -> some.fault() == strike.fault()
                                && some.atNanos() == strike.atNanos())
                        .map(Step.Processes::nodes)
                        .findFirst()
                        .or(() -> Optional.of(strike.description().parties())
                                .filter(unused ->
                                        OF_NODES.contains(strike.description().type())))
                        .filter(nodes -> nodes.size() == 1)
                        .map(nodes -> " of " + say.names(nodes))
                        .orElse("");
    }

    /** What kept messages from arriving in time, in brackets; empty if the story has nothing. */
    String obstacle() {
        return messages().map(clause -> " (" + clause + ")").orElse("");
    }

    /** The same as a clause with "while". */
    String obstacleMeanwhile() {
        return messages().map(clause -> ", while " + clause).orElse("");
    }

    /** The rule by which a node served an operation, as a clause. */
    Optional<String> rule(Operation operation) {
        return story.all(Copy.Rule.class)
                .filter(rule -> rule.reason().party().equals(operation.client())
                        && rule.atNanos() >= operation.invokedNanos()
                        && rule.atNanos() <= operation.returnedNanos())
                .findFirst()
                .map(new CopySentences(say)::rule);
    }

    /** The same as a clause. */
    Optional<String> messages() {
        return story.all(Path.Messages.class)
                .filter(some -> some.end() != Path.End.IGNORED && some.end() != Path.End.GIVEN_UP)
                .min(Comparator.comparing((Path.Messages some) -> some.fault() == null)
                        .thenComparing(some -> !isNeeded(some.fault())))
                .map(this::messages);
    }

    private boolean isNeeded(@Nullable FaultChanged strike) {
        return strike != null && needs(strike.description().type());
    }

    private String messages(Path.Messages some) {
        FaultChanged fault = some.fault();
        String to = say.names(some.to());
        if (fault != null) {
            mention(fault.description().type());
            if (fault.description().type() == FaultType.PARTITION) {
                return "a partition had cut " + to + " off from " + say.names(some.by());
            }
        }
        String noun = switch (some.purpose()) {
            case REQUEST -> "request";
            case ANSWER -> "answer";
            case OTHER -> "message";
        };
        String what = (some.count() == 1 ? "the " + noun : noun + "s") + " from "
                + say.names(some.by()) + " to " + to;
        String were = what + Notation.were(some.count());
        return switch (some.end()) {
            case RECEIVER_DOWN -> to + " had been down";
            case RECEIVER_PAUSED -> to + " had been paused";
            case LOST, QUEUE_FULL -> were + " lost";
            case HELD -> were + " held back";
            default ->
                some.tookNanos() > 0
                        ? what + " took " + SimTime.length(some.tookNanos())
                        : were + " still under way";
        };
    }

    boolean needsClock() {
        return needs(FaultType.CLOCK)
                || way().filter(way -> !way.clocks().isEmpty()).isPresent();
    }

    /** A node's name, with the fault that kept the others' messages from it. */
    String isolated(NodeId node) {
        for (Path.Messages some : story.all(Path.Messages.class).toList()) {
            FaultChanged fault = some.fault();
            boolean paused = some.end() == Path.End.RECEIVER_PAUSED && some.to().contains(node);
            if (fault != null
                    && (paused
                            || (fault.description().type() == FaultType.PARTITION
                                    && Tally.union(some.by(), some.to()).contains(node)))) {
                mention(fault.description().type());
                return say.name(node)
                        + (paused ? ", back from a pause," : ", cut off by a partition,");
            }
        }
        return say.name(node);
    }

    /** {@code after n1 had crashed}, for the last crash up to a moment; empty for none. */
    String afterCrash(long untilNanos) {
        Optional<Step.Processes> crash = story.all(Step.Processes.class)
                .filter(some -> some.change() == ProcessChanged.Change.CRASHED
                        && some.atNanos() <= untilNanos)
                .reduce((one, later) -> later);
        crash.ifPresent(unused -> mention(FaultType.CRASH));
        return crash.map(some -> " after " + say.names(some.nodes()) + " had crashed")
                .orElse("");
    }

    /** A node's own reason for not waiting for others, in brackets. */
    Optional<String> loweredGuarantee() {
        return lowering()
                .map(refused -> " (" + say.names(refused.by()) + ": " + refused.why() + ")");
    }

    Optional<Path.Refused> lowering() {
        return story.all(Path.Refused.class)
                .filter(refused ->
                        refused.by().equals(refused.to()) && refused.type().isEmpty())
                .findFirst();
    }
}
