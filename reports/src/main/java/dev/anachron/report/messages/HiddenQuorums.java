package dev.anachron.report.messages;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import dev.anachron.report.text.DescriptionParts;
import dev.anachron.spi.Fact;
import dev.anachron.spi.NodeState.Meaning.Kind;
import dev.anachron.trace.Cards;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Names the quorum behind an answer or a deciding vote in a space-time diagram, as in "confirmed by
 * n2 and n4", unless the quorum's arrows are drawn.
 */
public record HiddenQuorums(MessageDiagram diagram) {
    private static final int NAMED_AT_MOST = 4;

    /**
     * {@code confirmed by n2 and n4} for an answer, {@code also from n3} for the deciding vote, or
     * nothing.
     */
    public String behind(Arrow arrow, Exchange exchange) {
        Operation request = exchange.request().filter(Operation::ok).orElse(null);
        if (request == null || !exchange.isDecisive(arrow) || diagram.isNode(arrow.to())) {
            return named("also from ", undrawnSenders(otherVotes(arrow), arrow));
        }
        List<Arrow> replies = replies(arrow, request, exchange);
        // A follower only passes on what its leader, or another proposer, has got a quorum for.
        if (!replies.isEmpty()
                && (replies.stream().allMatch(this::isFromLeader) || isAnnouncement(replies))) {
            replies = replies(replies.getLast(), request, exchange);
        }
        if (replies.isEmpty()) {
            return "";
        }
        // A read compares copies in its first round, and all else is decided in the last.
        List<NodeId> heard = undrawnSenders(replies, replies.getFirst()).isEmpty()
                ? List.of()
                : heardReplicas(arrow);
        return heard.isEmpty()
                ? named("confirmed by ", undrawnSenders(replies, replies.getLast()))
                : named("read from ", heard);
    }

    /**
     * The messages that the sender of an answer had got for the request. Each names the request,
     * repeats the deciding message, or confirms a copy.
     */
    private List<Arrow> replies(Arrow answer, Operation request, Exchange exchange) {
        DescriptionParts.Request name = Exchanges.name(request, exchange.arrows());
        Predicate<Arrow> namesRequest = arrow -> Exchanges.names(arrow).contains(name);
        Cards learners = new Cards(
                diagram.judged().run().states(),
                answer.sentNanos(),
                change -> change.meaning().kind() == Kind.NO_VOTE);
        List<Arrow> incoming = received(answer.from(), request.invokedNanos(), answer.cause())
                .filter(arrow -> causes(arrow).noneMatch(Arrow::isRequest))
                .filter(arrow -> learners.find(Kind.NO_VOTE, arrow.from(), arrow.sentNanos())
                        .isEmpty())
                .toList();
        String deciding = incoming.reversed().stream()
                .filter(exchange::isDecisive)
                .findFirst()
                .filter(namesRequest.or(arrow -> Exchanges.names(arrow).isEmpty()))
                .map(arrow -> arrow.message().text())
                .orElse("");
        return incoming.stream()
                .filter(namesRequest
                        .or(arrow -> arrow.message().text().equals(deciding))
                        .or(arrow -> causes(arrow)
                                .filter(namesRequest.and(diagram.log()::changes))
                                .anyMatch(copy -> copy.from().equals(answer.from()))))
                .toList();
    }

    private Stream<Arrow> causes(Arrow arrow) {
        return Stream.ofNullable(diagram.log().handledAs(arrow.cause()));
    }

    private List<NodeId> heardReplicas(Arrow answer) {
        for (Noted noted : diagram.judged().trace().events().noted(Fact.Served.class)) {
            if (noted.atNanos() > answer.sentNanos()) {
                break;
            } else if (noted.cause() == answer.cause()
                    && noted.fact() instanceof Fact.Served served
                    && served.client().equals(answer.sent().to())) {
                return served.heard().stream()
                        .map(Fact.Served.Heard::replica)
                        .sorted()
                        .toList();
            }
        }
        return List.of();
    }

    /**
     * If a vote made a leader, the earlier votes for that leader. They have the same answer and the
     * same first field, which is the epoch.
     */
    private List<Arrow> otherVotes(Arrow vote) {
        Function<Arrow, List<?>> voteContent = arrow -> List.of(
                arrow.message().gist(),
                DescriptionParts.of(arrow.message()).stream().limit(2).toList());
        return diagram.judged().timeline().leaderships().stream()
                        .noneMatch(won -> won.began().cause() == vote.input())
                ? List.of()
                : received(vote.to(), 0, vote.input())
                        .filter(arrow -> !arrow.from().equals(vote.from())
                                && voteContent.apply(arrow).equals(voteContent.apply(vote)))
                        .toList();
    }

    /**
     * What nodes sent from a moment on, in the order in which the given node handled it, up to an
     * input.
     */
    private Stream<Arrow> received(NodeId node, long fromNanos, int input) {
        return diagram.log()
                .sentBetween(fromNanos, SimTime.NEVER)
                .filter(arrow -> arrow.to().equals(node) && diagram.isNode(arrow.from()))
                .filter(arrow -> arrow.came() && arrow.input() <= input)
                .sorted(Comparator.comparingInt(Arrow::input));
    }

    /**
     * The senders of the messages that have the type of {@code like}; none if the diagram draws
     * such a message of each sender.
     */
    private List<NodeId> undrawnSenders(List<Arrow> among, Arrow like) {
        List<NodeId> senders =
                ofSameType(among, like).map(Arrow::from).distinct().sorted().toList();
        Stream<Arrow> drawn = ofSameType(among, like)
                .filter(arrow ->
                        diagram.arrows().stream().anyMatch(same -> same.id() == arrow.id()));
        return drawn.map(Arrow::from).toList().containsAll(senders) ? List.of() : senders;
    }

    private static String named(String words, List<NodeId> nodes) {
        if (nodes.size() > NAMED_AT_MOST) {
            return words + nodes.size() + " nodes";
        }
        return nodes.isEmpty() ? "" : words + NodeId.list(nodes);
    }

    /**
     * Whether the last reply only told its receiver that a value is chosen, and was no part of a
     * quorum.
     */
    private boolean isAnnouncement(List<Arrow> replies) {
        Arrow last = replies.getLast();
        for (Noted chosen : diagram.judged().trace().events().noted(Fact.Chosen.class)) {
            if (chosen.cause() == last.input()) {
                return causes(last).noneMatch(diagram.log()::changes)
                        && ofSameType(replies, last)
                                .allMatch(arrow -> arrow.from().equals(last.from()));
            }
        }
        return false;
    }

    private static Stream<Arrow> ofSameType(List<Arrow> among, Arrow like) {
        return among.stream()
                .filter(arrow -> arrow.message().type().equals(like.message().type()));
    }

    private boolean isFromLeader(Arrow arrow) {
        RoleSpan role = diagram.judged().timeline().role(arrow.from(), arrow.sentNanos());
        return role != null && role.leads();
    }
}
