package dev.anachron.picture.view.chart.cluster;

import dev.anachron.base.NodeId;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import dev.anachron.observation.FaultReport.Gripped;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Cell;
import dev.anachron.picture.figure.Series.Link;
import dev.anachron.picture.figure.Series.Pen;
import dev.anachron.picture.figure.Series.Point;
import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.player.StatesAtMoment;
import dev.anachron.report.Judged;
import dev.anachron.report.harm.ShownFinding;
import dev.anachron.report.messages.NodeStatus;
import dev.anachron.report.text.Texts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Collects the marks of {@link ClusterChart}: {@link #add} adds the nodes, clients, links and
 * messages of one moment; {@link #series} gives all.
 */
final class Painted {
    private static final int CLIENTS_AT_MOST = 6;
    private static final int NOTES_AT_MOST = 6;
    private static final int WORDS_AT_MOST = 20;

    private final Judged judged;
    private final List<NodeId> nodes;
    private final List<NodeId> clients;
    private final Ring ring;
    private final List<Link> healthyLinks = new ArrayList<>();
    private final List<Link> cutLinks = new ArrayList<>();
    private final List<Link> degradedLinks = new ArrayList<>();
    private final List<Point> crosses = new ArrayList<>();
    private final List<Cell> leaders = new ArrayList<>();
    private final List<Cell> otherNodes = new ArrayList<>();
    private final List<Cell> downNodes = new ArrayList<>();
    private final List<Cell> clientCells = new ArrayList<>();
    private final List<Point> nodeMessages = new ArrayList<>();
    private final List<Point> clientMessages = new ArrayList<>();

    Painted(Judged judged, double width, double height) {
        this.judged = judged;
        this.nodes = judged.setup().cluster().nodes();
        this.clients = clients(judged);
        this.ring = Ring.of(nodes, clients, new Vertex(width, height));
    }

    /** Whether the parties are too close together for texts. */
    boolean crowded() {
        return ring.gap() < Ring.APART;
    }

    /** All clients; if there are too many, those that the proof is about. */
    private static List<NodeId> clients(Judged judged) {
        List<NodeId> all = Stream.concat(
                        judged.setup().clients().stream()
                                .map(client -> client.settings().id()),
                        judged.dossier().byClient().keySet().stream())
                .distinct()
                .toList();
        List<Operation> history = judged.operations();
        if (all.size() <= CLIENTS_AT_MOST) {
            return all.stream()
                    .sorted(Comparator.comparingInt(
                            client -> busiestNodeNumber(client, judged, history)))
                    .toList();
        }
        return ShownFinding.of(judged).stream()
                .flatMap(finding -> finding.verdict().evidence().stream())
                .filter(evidence ->
                        evidence.operation() >= 0 && evidence.operation() < history.size())
                .map(evidence -> history.get(evidence.operation()).client().owner())
                .distinct()
                .limit(CLIENTS_AT_MOST)
                .toList();
    }

    /** The index, from 1, of the node that answers a client most often. */
    private static int busiestNodeNumber(NodeId client, Judged judged, List<Operation> history) {
        List<NodeId> nodes = judged.setup().cluster().nodes();
        int[] answers = new int[nodes.size() + 1];
        for (Operation operation : history) {
            if (operation.client().owner().equals(client)) {
                answers[nodes.indexOf(operation.servedBy()) + 1]++;
            }
        }
        int most = 0;
        for (int node = 1; node < answers.length; node++) {
            most = most == 0 || answers[node] > answers[most] ? node : most;
        }
        return most;
    }

    void add(double middleX, StatesAtMoment states, List<UnderWay> messages) {
        links(middleX, states.atNanos());
        for (NodeId node : nodes) {
            String words = words(states, node);
            Cell cell = new Cell(at(middleX, node), node.name(), words, states.leads(node));
            boolean runs =
                    NodeStatus.at(judged.dossier(), node, states.atNanos()) != NodeStatus.DOWN;
            (states.leads(node) ? leaders : runs ? otherNodes : downNodes).add(cell);
        }
        clients.forEach(
                client -> clientCells.add(new Cell(at(middleX, client), client.name(), "", false)));
        messages(middleX, messages);
    }

    /**
     * Places each message in flight on its link, nearer to the receiver. Several on the same link
     * are placed one behind the other.
     */
    private void messages(double middleX, List<UnderWay> messages) {
        Map<Link, Integer> countByWay = new LinkedHashMap<>();
        int notes = 0;
        for (UnderWay message : messages) {
            if (ring.has(message.from()) && ring.has(message.to())) {
                Link way = new Link(at(middleX, message.from()), at(middleX, message.to()));
                double share = 0.62 - 0.12 * (countByWay.merge(way, 1, Integer::sum) - 1);
                String note = notes < NOTES_AT_MOST ? message.text() : "";
                Point point = new Point(pointBetween(way.from(), way.to(), share), true, note);
                boolean ofClient =
                        clients.contains(message.from()) || clients.contains(message.to());
                (ofClient ? clientMessages : nodeMessages).add(point);
                notes++;
            }
        }
    }

    /**
     * The condition and term of a node, such as {@code leader, term 3}. If that is too long, the
     * term alone.
     */
    static String words(StatesAtMoment states, NodeId node) {
        String era = states.eras().getOrDefault(node, "");
        String both = Texts.joined(", ", states.condition(node), era);
        return both.length() > WORDS_AT_MOST && !states.leads(node) ? era : both;
    }

    private Vertex at(double middleX, NodeId party) {
        Vertex place = ring.at(party);
        return new Vertex(middleX + place.x(), place.y());
    }

    private static Vertex pointBetween(Vertex from, Vertex to, double share) {
        return new Vertex(
                from.x() + share * (to.x() - from.x()), from.y() + share * (to.y() - from.y()));
    }

    /** The links between nodes, and those of clients that a fault affects. */
    private void links(double middleX, long atNanos) {
        // The links that a fault affects. The flag in each key is always true.
        SortedMap<Gripped, Boolean> isCutByLink = new TreeMap<>();
        judged.run().faults().stream()
                .filter(fault -> fault.atNanos() <= atNanos && atNanos < fault.untilNanos())
                .map(FaultReport::links)
                .flatMap(List::stream)
                .forEach(link -> isCutByLink.merge(
                        new Gripped(link.from(), link.to(), true), link.cut(), Boolean::logicalOr));
        List<NodeId> all = Stream.concat(nodes.stream(), clients.stream()).toList();
        for (int i = 0; i < nodes.size(); i++) {
            for (int j = i + 1; j < all.size(); j++) {
                link(middleX, nodes.get(i), all.get(j), isCutByLink);
            }
        }
    }

    private void link(
            double middleX, NodeId node, NodeId other, SortedMap<Gripped, Boolean> isCutByLink) {
        Boolean forth = isCutByLink.get(new Gripped(node, other, true));
        Boolean back = isCutByLink.get(new Gripped(other, node, true));
        Link link = new Link(at(middleX, node), at(middleX, other));
        if (forth == null && back == null) {
            healthyLinks.add(link);
        } else if (Boolean.TRUE.equals(forth) || Boolean.TRUE.equals(back)) {
            cutLinks.add(link);
            boolean both = Boolean.TRUE.equals(forth) && Boolean.TRUE.equals(back);
            // If only one direction is cut, the cross is nearer to the party that receives nothing.
            double share = both ? 0.5 : Boolean.TRUE.equals(forth) ? 0.64 : 0.36;
            crosses.add(new Point(pointBetween(link.from(), link.to(), share), true, ""));
        } else {
            degradedLinks.add(link);
        }
    }

    List<Series> series() {
        return Series.withMarks(
                new Series.Ways("", Role.DOWN, Pen.THIN, healthyLinks),
                new Series.Ways("slow or lossy", Role.INDETERMINATE, Pen.DASHED, degradedLinks),
                // The dashes on the line make the black and yellow tape that the page shows.
                new Series.Ways("cut", Role.FAULT, Pen.FULL, cutLinks),
                new Series.Ways("", Role.MARK, Pen.DASHED, cutLinks),
                new Series.Points("", Role.MARK, Shape.CROSS, crosses),
                cells("believes that it leads", Role.LEADER, Ring.NODE, leaders),
                cells("", Role.DOWN, Ring.NODE, otherNodes),
                cells("does not run", Role.FAULT, Ring.NODE, downNodes),
                cells("client", Role.PLAIN, Ring.CLIENT, clientCells),
                new Series.Points("message between nodes", Role.FAINT, Shape.DIAMOND, nodeMessages),
                new Series.Points(
                        "message with a client", Role.PLAIN, Shape.DIAMOND, clientMessages));
    }

    private static Series cells(String name, Role role, Vertex size, List<Cell> cells) {
        return new Series.Cells(name, role, size.x(), size.y(), cells);
    }
}
