package dev.anachron.explain.copy;

import dev.anachron.base.NodeId;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Exchange;
import dev.anachron.explain.evidence.Reasons;
import dev.anachron.history.Operation;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.ClockChanged;
import dev.anachron.trace.TraceEvent.Input;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds to a story the explanations that nodes recorded for their own actions (<i>rules</i>, such as
 * why they served a read), and their clock errors.
 */
public record NodeRules(StoryBuilder story) {
    /** The rule by which the node of an operation served it. */
    Optional<Reason> servingRule(Operation operation) {
        return lastRule(
                operation.returnedNanos(),
                rule -> rule.atNanos() >= operation.invokedNanos()
                        && rule.node().equals(operation.servedBy())
                        && rule.party().equals(operation.client()));
    }

    void tell(Reason rule) {
        story.add(new ReplicationClaim.Rule(rule.atNanos(), rule));
    }

    /** Tells the rule of the handler that noted a fact. */
    public void tellRuleOf(Noted noted) {
        lastRule(noted.atNanos(), rule -> rule.cause() == noted.cause()).ifPresent(this::tell);
    }

    /** Tells the rule of the handler that noted a fact, if the rule concerns this party. */
    void tellRuleOf(Noted noted, NodeId party) {
        lastRule(
                        noted.atNanos(),
                        rule -> rule.cause() == noted.cause() && rule.party().equals(party))
                .ifPresent(this::tell);
    }

    /** Tells the rule by which a leader was chosen. */
    void tellChoice(Noted election) {
        long sinceNanos = story.timeline().leaderships().stream()
                .mapToLong(Span::fromNanos)
                .filter(nanos -> nanos < election.atNanos())
                .max()
                .orElse(0);
        lastRule(
                        election.atNanos(),
                        rule -> rule.atNanos() > sinceNanos && rule.party().equals(election.node()))
                .ifPresent(this::tell);
    }

    private Optional<Reason> lastRule(long untilNanos, Predicate<Reason> wanted) {
        return story.trace().reasons().stream()
                .takeWhile(reason -> reason.atNanos() <= untilNanos)
                .filter(reason -> reason.kind() == Reason.Kind.ACTS && wanted.test(reason))
                .reduce((_, later) -> later);
    }

    /**
     * Adds a step if the operation's node reported that it gave up waiting for other nodes before
     * it answered.
     */
    void tellLoweredGuarantee(Operation operation) {
        List<Integer> causes = Stream.ofNullable(
                        Exchange.of(operation, story.trace()).completed())
                .flatMap(end -> story.inputsBefore(end).stream())
                .map(Input::number)
                .toList();
        story.facts
                .refusals(operation.invokedNanos(), operation.returnedNanos())
                .filter(reason -> reason.node().equals(operation.servedBy())
                        && reason.party().equals(reason.node()))
                .filter(reason -> causes.contains(reason.cause()))
                .findFirst()
                .ifPresent(reason -> story.add(Reasons.claim(reason, "")));
    }

    /**
     * Tells the error of a clock on which a read relied. A node with a log looks at its clock for a
     * read only to check a bound on staleness, or its lease.
     */
    void tellClockOfRead(NodeId node, Exchange read) {
        Sent asked = read.asked();
        boolean bounded = asked != null
                && asked.message() instanceof Request request
                && request.level().equals(ConsistencyLevel.BOUNDED);
        Fact.Served served = read.account();
        boolean leased = served != null && served.how() instanceof Fact.Served.UnderLease;
        long atNanos = read.answeredNanos();
        if (bounded || (leased && ranBehind(node, atNanos))) {
            tellClock(node, atNanos);
        }
    }

    /** Whether a node's clock ran slow or was set back. Only that makes a lease last too long. */
    private boolean ranBehind(NodeId node, long untilNanos) {
        long lastNanos = errorNanos(node, untilNanos);
        return story.trace()
                .of(ClockChanged.class)
                .filter(clock -> clock.node().equals(node) && clock.atNanos() <= untilNanos)
                .flatMap(clock -> Stream.of(Math.max(0, clock.atNanos() - 1), clock.atNanos()))
                .anyMatch(nanos -> errorNanos(node, nanos) > lastNanos);
    }

    private long errorNanos(NodeId node, long atNanos) {
        return Stamps.clock(node, atNanos, story.trace()).wall().errorAt(atNanos);
    }

    /**
     * Tells the error of a node's clock, if the node can notice it. A lease or a bound on staleness
     * is only as good as the clock that measures it.
     */
    public void tellClock(NodeId node, long atNanos) {
        ClockChanged clock = Stamps.clock(node, atNanos, story.trace());
        long errorNanos = clock.wall().errorAt(atNanos);
        boolean noticed = clock.monotonic().driftPpb() != 0
                || story.trace().aftermath().wallClockReaders().contains(node);
        if (errorNanos != 0 && noticed) {
            story.add(new ReplicationClaim.ClockError(atNanos, node, errorNanos));
        }
    }
}
