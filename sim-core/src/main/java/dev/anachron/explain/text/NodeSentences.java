package dev.anachron.explain.text;

import dev.anachron.base.CommandWords;
import dev.anachron.base.Digits;
import dev.anachron.base.LogicalTime;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.story.ClockStory;
import dev.anachron.explain.story.StormStory;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Reason;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Input;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Turns each {@link NodeClaim} into a sentence, for the {@link Narrator}. {@code say} supplies the
 * names of parties and operations.
 */
record NodeSentences(Notation say) {
    String sentence(NodeClaim claim) {
        return switch (claim) {
            case NodeClaim.Misordered events -> misordered(events) + ": " + why(events) + ".";
            case NodeClaim.Loop loop -> Notation.capitalised(loop(loop)) + ".";
            case NodeClaim.Threw threw -> {
                say.name(threw.exception().node());
                yield threw.exception().sentence();
            }
            case NodeClaim.Refusal refusal -> refusal(refusal) + ".";
            case NodeClaim.Unreached unreached ->
                server(unreached.operation()) + " had heard from no other node since "
                        + say.withClient(unreached.earlier()) + " went to "
                        + server(unreached.earlier())
                        + ".";
            case NodeClaim.Unread unread ->
                say.name(unread.operation().client()) + " sent "
                        + CommandWords.named(unread.operation().command()) + " without having read "
                        + say.withClient(unread.other()) + ".";
            case NodeClaim.SameId same ->
                "the id " + Value.brief(same.operation().value()) + " was given twice.";
            case NodeClaim.Lagging lagging ->
                say.name(lagging.node()) + " had still not applied entry " + lagging.entry()
                        + " when the run ended, "
                        + SimTime.length(lagging.atNanos() - lagging.sinceNanos())
                        + " after another node had.";
            case NodeClaim.Traffic traffic -> traffic(traffic) + ".";
        };
    }

    private String misordered(NodeClaim.Misordered events) {
        String first = say.name(events.first().node());
        String second = say.name(events.second().node());
        LogicalTime firstTime = ClockStory.event(events.first()).time();
        LogicalTime secondTime = ClockStory.event(events.second()).time();
        return switch (events.relation()) {
            case SAME_NODE ->
                "an event of " + first + " had logical time " + firstTime + ", and its next one "
                        + secondTime;
            case MESSAGE ->
                "a message left " + first + " at logical time " + firstTime + ", and reached "
                        + second + " at " + secondTime;
            case CONCURRENT ->
                first + "'s event at logical time " + firstTime + " seems to precede " + second
                        + "'s at " + secondTime + ", although no chain of messages links them";
        };
    }

    private String why(NodeClaim.Misordered events) {
        String node = say.name(events.second().node());
        Fact.Event second = ClockStory.event(events.second());
        return switch (events.relation()) {
            case SAME_NODE ->
                !second.time().equals(ClockStory.event(events.first()).time())
                        ? "the logical clock of " + node + " went back"
                        : node + " did not advance its clock for "
                                + switch (second.kind()) {
                                    case WORKS -> "a step of its own";
                                    case SENDS -> "sending";
                                    case RECEIVES -> "receiving";
                                };
            case MESSAGE -> node + " did not advance its clock beyond the time of the message";
            case CONCURRENT ->
                second.time().counts().size() == 1
                        ? "a clock with a single counter cannot show that events are concurrent"
                        : node + "'s vector covers an event of which it had not heard";
        };
    }

    private String loop(NodeClaim.Loop loop) {
        List<Input> inputs = loop.inputs();
        return inputs.subList(0, inputs.size() - 1).stream()
                        .map(this::input)
                        .collect(Collectors.joining(" led to "))
                + (inputs.size() > 2 ? ", which" : "") + " led to "
                + input(inputs.getLast()) + " again, "
                + (loop.atNanos() == inputs.getFirst().atNanos()
                        ? "in the same instant"
                        : SimTime.span(loop.atNanos() - inputs.getFirst().atNanos()) + " later");
    }

    private String input(Input input) {
        return (input instanceof Delivered ? "the message " : "the timer ") + StormStory.type(input)
                + " at " + say.name(input.process());
    }

    private String refusal(NodeClaim.Refusal refusal) {
        Reason reason = refusal.reason();
        return say.name(reason.node()) + " refused " + say.name(reason.party()) + " ("
                + reason.why() + ")";
    }

    private String server(Operation operation) {
        return say.name(Objects.requireNonNull(operation.servedBy()));
    }

    private String traffic(NodeClaim.Traffic traffic) {
        return Digits.grouped(traffic.count()) + " of all " + Digits.grouped(traffic.total())
                + " messages were of the type " + traffic.type();
    }
}
