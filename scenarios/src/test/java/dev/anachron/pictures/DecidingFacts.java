package dev.anachron.pictures;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.evidence.Exchange;
import dev.anachron.history.Operation;
import dev.anachron.picture.model.Text;
import dev.anachron.report.messages.Arrow;
import dev.anachron.report.messages.Cause;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.trace.Cards;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Delivered;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** An answer has its quorum, an election its requests and its end, and a pair both latencies. */
final class DecidingFacts {
    private static final List<String> WITH_QUORUMS =
            List.of("quorum", "raft", "paxos", "zab", "pbft", "primary-backup");

    private final List<String> texts;
    private final List<String> wrong = new ArrayList<>();

    private DecidingFacts(Picture picture) {
        this.texts = picture.drawing().texts().stream().map(Text::words).toList();
    }

    static List<String> missing(Picture picture) {
        DecidingFacts check = new DecidingFacts(picture);
        List<MessageDiagram> diagrams = picture.step() ? List.of() : picture.diagrams();
        for (MessageDiagram diagram : diagrams) {
            for (var exchange : diagram.exchanges()) {
                if (exchange.cause() instanceof Cause.OfElection election) {
                    check.election(diagram, election);
                }
                exchange.request()
                        .filter(Operation::ok)
                        .ifPresent(request -> exchange.arrows().stream()
                                .filter(one ->
                                        exchange.isDecisive(one) && !diagram.isNode(one.to()))
                                .forEach(answer -> check.quorum(diagram, request, answer)));
            }
        }
        if (diagrams.size() == 2) {
            check.latencies(diagrams.getFirst().requests(), diagrams.getLast().requests());
        }
        return check.wrong;
    }

    private void quorum(MessageDiagram diagram, Operation request, Arrow answer) {
        if (!WITH_QUORUMS.contains(
                diagram.judged().variant().setup().cluster().protocol().name())) {
            return;
        }
        for (NodeId node : awaited(diagram, request, answer)) {
            boolean drawn = diagram.arrows().stream()
                    .anyMatch(one -> one.from().equals(node)
                            && one.to().equals(answer.from())
                            && one.fate() == Arrow.Fate.DELIVERED
                            && one.sentNanos() >= request.invokedNanos()
                            && one.handledNanos() <= answer.sentNanos());
            Pattern named = Pattern.compile("(read from|confirmed by) (\\d+ nodes|(.* )?"
                    + Pattern.quote(node.name()) + "\\b)");
            if (!drawn && texts.stream().noneMatch(named.asPredicate())) {
                wrong.add("neither arrow nor name of " + node + " for " + request.text());
            }
        }
    }

    /**
     * By the trace alone: the replicas that a read heard, and those that said what let the node
     * answer.
     */
    private static Set<NodeId> awaited(MessageDiagram diagram, Operation request, Arrow answer) {
        Trace trace = diagram.judged().run().trace();
        Cards learners = new Cards(
                diagram.judged().run().states(),
                answer.sentNanos(),
                one -> one.field().equals("learner"));
        Set<NodeId> nodes = new TreeSet<>();
        Exchange.of(request, trace).heard().forEach(one -> nodes.add(one.replica()));
        List<Delivered> got = trace.of(Delivered.class)
                .takeWhile(one -> one.number() <= answer.sent().cause())
                .filter(one -> one.atNanos() >= request.invokedNanos()
                        && one.to().equals(answer.from())
                        && diagram.isNode(one.from()))
                .toList();
        if (!got.isEmpty() && got.getLast().number() == answer.sent().cause()) {
            got.stream()
                    .filter(one ->
                            one.message().text().equals(got.getLast().message().text()))
                    .filter(one -> !leads(diagram, one) && !one.message().type().equals("Chosen"))
                    .filter(one -> learners.at(one.from(), one.atNanos()).isEmpty())
                    .forEach(one -> nodes.add(one.from()));
        }
        nodes.remove(answer.from());
        return nodes;
    }

    private static boolean leads(MessageDiagram diagram, Delivered message) {
        RoleSpan role =
                diagram.judged().dossier().timeline().role(message.from(), message.atNanos());
        return role != null && role.leads();
    }

    private void election(MessageDiagram diagram, Cause.OfElection election) {
        RoleSpan first = election.attempts().getFirst();
        if (diagram.arrows().stream()
                .noneMatch(one -> one.from().equals(first.node()) && !diagram.isReply(one))) {
            wrong.add("no request of the candidate " + first.node());
        }
        diagram.judged().dossier().timeline().leaderships().stream()
                .filter(won -> election.attempts().stream()
                        .anyMatch(one ->
                                one.node().equals(won.node()) && one.toNanos() == won.fromNanos()))
                .filter(won -> won.fromNanos() > diagram.time().toNanos())
                .forEach(won -> wrong.add("it ends before " + won.node() + " wins"));
    }

    /** The first answered requests of each client, if one took half as long again as the other. */
    private void latencies(List<Operation> left, List<Operation> right) {
        for (NodeId client :
                left.stream().map(one -> one.client().owner()).distinct().toList()) {
            List<Operation> both = List.of(left, right).stream()
                    .flatMap(half -> half.stream()
                            .filter(one -> one.client().owner().equals(client))
                            .limit(1))
                    .filter(Operation::ok)
                    .toList();
            if (both.size() == 2 && both.getFirst().isRead() == both.getLast().isRead()) {
                List<Long> nanos =
                        both.stream().map(Operation::latencyNanos).sorted().toList();
                if (nanos.getLast() > nanos.getFirst() * 3 / 2 + SimTime.MILLI) {
                    nanos.stream()
                            .map(SimTime::length)
                            .filter(time -> texts.stream().noneMatch(one -> one.contains(time)))
                            .forEach(time -> wrong.add("no latency of " + time + " for " + client));
                }
            }
        }
    }
}
