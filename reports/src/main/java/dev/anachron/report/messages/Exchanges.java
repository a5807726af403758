package dev.anachron.report.messages;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.history.Operation;
import dev.anachron.report.text.DescriptionParts;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the messages that belong to a request or an election (a {@link Cause}), for a space-time
 * diagram. It starts from seeds, such as the client's own messages and the chain of messages that
 * led to the answer, and adds all that these caused. Messages that the author asks for
 * ({@code wanted}) count even if a timer sent them.
 */
record Exchanges(
        MessageLog log,
        List<NodeId> nodes,
        List<RoleSpan> roles,
        Predicate<Arrow> wanted,
        MessageLabels labels) {
    private static final int FIRST_MESSAGES = 16;

    /** The exchange of each cause. A message that belongs to several causes goes to the first. */
    List<Exchange> of(List<Cause> causes) {
        Set<Arrow> taken = new LinkedHashSet<>();
        List<Exchange> exchanges = new ArrayList<>();
        for (Cause cause : causes) {
            Exchange all = of(cause);
            exchanges.add(all.with(all.arrows().stream().filter(taken::add)));
        }
        long lastNanos = causes.stream().mapToLong(Cause::toNanos).max().orElse(0);
        return exchanges.stream()
                .map(exchange -> exchange.with(Stream.concat(
                        exchange.arrows().stream(),
                        lateCopies(exchange, lastNanos).filter(taken::add))))
                .toList();
    }

    private Exchange of(Cause cause) {
        return switch (cause) {
            case Cause.OfRequest request -> ofRequest(request);
            case Cause.OfElection election -> ofElection(election);
            case Cause.FirstMessages _ -> ofFirstMessages(cause, FIRST_MESSAGES);
            case Cause.Moment _ -> ofFirstMessages(cause, 0);
        };
    }

    private Exchange ofFirstMessages(Cause cause, long count) {
        List<Arrow> first =
                log.sentBetween(cause.fromNanos(), cause.toNanos()).limit(count).toList();
        return new Exchange(cause, first, Collections.emptySet(), cause.toNanos());
    }

    private Exchange ofRequest(Cause.OfRequest cause) {
        Operation request = cause.request();
        NodeId client = request.client();
        List<Arrow> meanwhile =
                log.sentBetween(cause.fromNanos(), cause.toNanos()).toList();
        DescriptionParts.Request name = name(request, meanwhile);
        Predicate<Arrow> mayBelong = arrow -> isBetweenNodes(arrow)
                || ((arrow.sent().from().equals(client) || arrow.sent().to().equals(client))
                        && serial(arrow.message()).orElse(name.serial()) == name.serial());
        Predicate<Arrow> belongs = mayBelong.and(arrow ->
                names(arrow).isEmpty() || names(arrow).contains(name) || followsRequest(arrow));
        List<Arrow> chain = chain(log.completions.getOrDefault(request.id(), 0), cause, mayBelong);
        List<Arrow> seeds = new ArrayList<>(chain);
        // A heartbeat that carries the same entry again is not caused by the request.
        Set<List<Object>> carriers = new LinkedHashSet<>();
        meanwhile.stream()
                .filter(mayBelong.and(arrow -> arrow.sent().from().equals(client)
                        || (names(arrow).contains(name)
                                && carriers.add(List.of(
                                        arrow.link(), arrow.message().type(), arrow.fate())))))
                .forEach(seeds::add);
        if (!request.ok()) {
            seeds.addAll(lostBySilentNodes(client, seeds, meanwhile));
        }
        seeds.addAll(laterRounds(seeds, chain, meanwhile.stream().filter(belongs)));
        long decidedNanos = chain.isEmpty() ? cause.toNanos() : chain.getFirst().sentNanos();
        // After the answer, a further message of the same type on a link serves later requests.
        Set<List<Object>> seenKinds = new LinkedHashSet<>();
        return followed(
                cause,
                seeds,
                chain,
                decidedNanos,
                belongs,
                arrow -> seenKinds.add(List.of(arrow.link(), arrow.message().type()))
                        || arrow.sentNanos() < decidedNanos
                        || !isBetweenNodes(arrow));
    }

    /**
     * What the asked nodes sent by a timer: the round that decided, and the wanted messages that
     * say something new.
     */
    private List<Arrow> laterRounds(List<Arrow> seeds, List<Arrow> chain, Stream<Arrow> meanwhile) {
        Set<List<Object>> seenLabels = new LinkedHashSet<>();
        return meanwhile
                .filter(arrow -> isBetweenNodes(arrow) && log.handledAs(arrow.cause()) == null)
                .filter(arrow -> seeds.stream()
                        .anyMatch(asked -> asked.isRequest()
                                && asked.came()
                                && asked.to().equals(arrow.from())
                                && asked.endNanos() <= arrow.sentNanos()))
                .filter(arrow -> (wanted.test(arrow)
                                && seenLabels.add(List.of(
                                        arrow.link(), labels.label(arrow.message(), false))))
                        || chain.stream().anyMatch(link -> link.cause() == arrow.cause()))
                .toList();
    }

    private Exchange ofElection(Cause.OfElection cause) {
        List<Arrow> seeds = new ArrayList<>();
        List<Arrow> chain = List.of();
        long decidedNanos = cause.toNanos();
        for (RoleSpan attempt : cause.attempts()) {
            log.sentBetween(attempt.fromNanos(), attempt.fromNanos())
                    .filter(arrow -> arrow.from().equals(attempt.node()) && isBetweenNodes(arrow))
                    .forEach(seeds::add);
            // The winner of pre-votes, or of votes in Zab, leads only after further rounds.
            RoleSpan next = roles.stream()
                    .filter(role -> role.node().equals(attempt.node())
                            && role.fromNanos() >= attempt.toNanos()
                            && !role.equals(attempt)
                            && (role.leads() || role.role().kind() != RoleKind.LEADER))
                    .dropWhile(role -> attempt.role().kind() == RoleKind.PRE_CANDIDATE
                            && role.role().kind() == RoleKind.CANDIDATE)
                    .findFirst()
                    .orElse(null);
            if (next != null && next.leads()) {
                chain = chain(next.began().cause(), cause, this::isBetweenNodes);
                decidedNanos = next.fromNanos();
            }
        }
        seeds.addAll(chain);
        Set<List<Object>> seenKinds = new LinkedHashSet<>();
        return followed(
                cause,
                seeds,
                chain,
                decidedNanos,
                this::isBetweenNodes,
                arrow -> seenKinds.add(List.of(arrow.link(), arrow.message().text())));
    }

    /** The seeds and all that they caused, in the order of sending. */
    private Exchange followed(
            Cause cause,
            List<Arrow> seeds,
            List<Arrow> chain,
            long decidedNanos,
            Predicate<Arrow> belongs,
            Predicate<Arrow> isNew) {
        PriorityQueue<Arrow> toVisit = new PriorityQueue<>(
                Comparator.comparingLong(Arrow::id).thenComparingLong(Arrow::endNanos));
        toVisit.addAll(seeds);
        Set<Arrow> seen = new LinkedHashSet<>();
        List<Arrow> found = new ArrayList<>();
        while (!toVisit.isEmpty()) {
            Arrow next = toVisit.remove();
            if (seen.add(next) && (isNew.test(next) || chain.contains(next))) {
                found.add(next);
                log.causedBy(next.input()).stream().filter(belongs).forEach(toVisit::add);
            }
        }
        return new Exchange(
                cause, found, new TreeSet<>(chain.stream().map(Arrow::id).toList()), decidedNanos);
    }

    /** The messages that led to an input, the last one first. */
    private List<Arrow> chain(int input, Cause cause, Predicate<Arrow> belongs) {
        List<Arrow> chain = new ArrayList<>();
        Arrow arrow = log.handledAs(input);
        while (arrow != null && arrow.sentNanos() >= cause.fromNanos() && belongs.test(arrow)) {
            chain.add(arrow);
            arrow = log.handledAs(arrow.cause());
        }
        return chain;
    }

    /**
     * If a node got the request and sent nothing because of it, the messages that it lost meanwhile
     * show why.
     */
    private List<Arrow> lostBySilentNodes(NodeId client, List<Arrow> seeds, List<Arrow> meanwhile) {
        Map<List<NodeId>, Arrow> byLink = new LinkedHashMap<>();
        for (Arrow asked : seeds) {
            if (asked.sent().from().equals(client)
                    && asked.came()
                    && log.causedBy(asked.input()).isEmpty()) {
                meanwhile.stream()
                        .filter(arrow -> arrow.from().equals(asked.to())
                                && arrow.sentNanos() >= asked.endNanos()
                                && arrow.lost()
                                && isBetweenNodes(arrow))
                        .forEach(arrow -> byLink.putIfAbsent(arrow.link(), arrow));
            }
        }
        return List.copyOf(byLink.values());
    }

    /**
     * The first message that brought a write to each node that its own messages had missed: by
     * gossip, a hint or a later batch.
     */
    private Stream<Arrow> lateCopies(Exchange exchange, long untilNanos) {
        Operation write =
                exchange.request().filter(operation -> !operation.isRead()).orElse(null);
        if (write == null) {
            return Stream.empty();
        }
        DescriptionParts.Request name = name(write, exchange.arrows());
        Set<NodeId> reached = new TreeSet<>();
        exchange.arrows().stream().filter(Arrow::came).forEach(arrow -> reached.add(arrow.to()));
        return log.sentBetween(write.invokedNanos(), SimTime.NEVER)
                .filter(arrow -> (arrow.sentNanos() <= untilNanos || wanted.test(arrow))
                        && isBetweenNodes(arrow)
                        && arrow.came()
                        && !reached.contains(arrow.to())
                        && (names(arrow).contains(name) || stores(arrow, write.version()))
                        && reached.add(arrow.to()));
    }

    private boolean stores(Arrow arrow, Version version) {
        return log.effects(arrow)
                .anyMatch(event -> event instanceof Noted noted
                        && noted.fact() instanceof Fact.Stored stored
                        && stored.version().equals(version));
    }

    /**
     * Whether a client's request caused the message directly. Such a message may also carry the
     * entries of earlier requests.
     */
    private boolean followsRequest(Arrow arrow) {
        Arrow cause = log.handledAs(arrow.cause());
        return cause != null && cause.isRequest();
    }

    private boolean isBetweenNodes(Arrow arrow) {
        return nodes.contains(arrow.from()) && nodes.contains(arrow.to());
    }

    /** The client and serial number by which messages and log entries name an operation. */
    static DescriptionParts.Request name(Operation request, List<Arrow> among) {
        long serial = among.stream()
                .filter(arrow -> arrow.sent().from().equals(request.client()))
                .flatMap(arrow -> serial(arrow.message()).stream())
                .findFirst()
                .orElse(0L);
        return new DescriptionParts.Request(request.client(), serial);
    }

    private static Optional<Long> serial(Message message) {
        return switch (message) {
            case Request request -> Optional.of(request.serial());
            case Response response -> Optional.of(response.serial());
            default -> Optional.empty();
        };
    }

    static List<DescriptionParts.Request> names(Arrow arrow) {
        return DescriptionParts.requests(arrow.message());
    }
}
