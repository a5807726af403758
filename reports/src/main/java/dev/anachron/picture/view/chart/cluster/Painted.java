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
import dev.anachron.report.NodeStatus;
import dev.anachron.report.Texts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The marks of one or several pictures of a cluster. */
final class Painted {
    private static final int CLIENTS_AT_MOST = 6;
    private static final int NOTES_AT_MOST = 6;
    private static final int WORDS_AT_MOST = 20;

    private final Judged judged;
    private final List<NodeId> nodes;
    private final List<NodeId> clients;
    private final Ring ring;
    private final List<Link> plain = new ArrayList<>();
    private final List<Link> cut = new ArrayList<>();
    private final List<Link> worse = new ArrayList<>();
    private final List<Point> crosses = new ArrayList<>();
    private final List<Cell> leaders = new ArrayList<>();
    private final List<Cell> others = new ArrayList<>();
    private final List<Cell> down = new ArrayList<>();
    private final List<Cell> asking = new ArrayList<>();
    private final List<Point> between = new ArrayList<>();
    private final List<Point> ofClients = new ArrayList<>();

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
                    .sorted(Comparator.comparingInt(client -> near(client, judged, history)))
                    .toList();
        }
        return judged.shown().stream()
                .flatMap(finding -> finding.verdict().evidence().stream())
                .filter(evidence ->
                        evidence.operation() >= 0 && evidence.operation() < history.size())
                .map(evidence -> history.get(evidence.operation()).client().owner())
                .distinct()
                .limit(CLIENTS_AT_MOST)
                .toList();
    }

    /** The index, from 1, of the node that answers a client most often. */
    private static int near(NodeId client, Judged judged, List<Operation> history) {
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

    void add(double middle, StatesAtMoment still, List<UnderWay> messages) {
        links(middle, still.atNanos());
        for (NodeId node : nodes) {
            String words = words(still, node);
            Cell cell = new Cell(at(middle, node), node.name(), words, still.leads(node));
            boolean runs =
                    NodeStatus.at(judged.dossier(), node, still.atNanos()) != NodeStatus.DOWN;
            (still.leads(node) ? leaders : runs ? others : down).add(cell);
        }
        clients.forEach(
                client -> asking.add(new Cell(at(middle, client), client.name(), "", false)));
        messages(middle, messages);
    }

    /**
     * A message is nearer to its receiver. Several on the same way are placed one behind the other.
     */
    private void messages(double middle, List<UnderWay> messages) {
        Map<Link, Integer> before = new LinkedHashMap<>();
        int notes = 0;
        for (UnderWay message : messages) {
            if (ring.has(message.from()) && ring.has(message.to())) {
                Link way = new Link(at(middle, message.from()), at(middle, message.to()));
                double share = 0.62 - 0.12 * (before.merge(way, 1, Integer::sum) - 1);
                String note = notes < NOTES_AT_MOST ? message.text() : "";
                Point point = new Point(part(way.from(), way.to(), share), true, note);
                boolean ofClient =
                        clients.contains(message.from()) || clients.contains(message.to());
                (ofClient ? ofClients : between).add(point);
                notes++;
            }
        }
    }

    /**
     * The condition and term of a node, such as {@code leader, term 3}. If that is too long, the
     * term alone.
     */
    static String words(StatesAtMoment still, NodeId node) {
        String era = still.eras().getOrDefault(node, "");
        String both = Texts.joined(", ", still.condition(node), era);
        return both.length() > WORDS_AT_MOST && !still.leads(node) ? era : both;
    }

    private Vertex at(double middle, NodeId party) {
        Vertex place = ring.at(party);
        return new Vertex(middle + place.x(), place.y());
    }

    private static Vertex part(Vertex from, Vertex to, double share) {
        return new Vertex(
                from.x() + share * (to.x() - from.x()), from.y() + share * (to.y() - from.y()));
    }

    /** The links between nodes, and those of clients that a fault affects. */
    private void links(double middle, long atNanos) {
        SortedMap<Gripped, Boolean> grips = new TreeMap<>();
        judged.run().faults().stream()
                .filter(fault -> fault.atNanos() <= atNanos && atNanos < fault.untilNanos())
                .map(FaultReport::links)
                .flatMap(List::stream)
                .forEach(link -> grips.merge(
                        new Gripped(link.from(), link.to(), true), link.cut(), Boolean::logicalOr));
        List<NodeId> all = Stream.concat(nodes.stream(), clients.stream()).toList();
        for (int i = 0; i < nodes.size(); i++) {
            for (int j = i + 1; j < all.size(); j++) {
                link(middle, nodes.get(i), all.get(j), grips);
            }
        }
    }

    private void link(double middle, NodeId node, NodeId other, SortedMap<Gripped, Boolean> grips) {
        Boolean forth = grips.get(new Gripped(node, other, true));
        Boolean back = grips.get(new Gripped(other, node, true));
        Link link = new Link(at(middle, node), at(middle, other));
        if (forth == null && back == null) {
            plain.add(link);
        } else if (Boolean.TRUE.equals(forth) || Boolean.TRUE.equals(back)) {
            cut.add(link);
            boolean both = Boolean.TRUE.equals(forth) && Boolean.TRUE.equals(back);
            // If only one direction is cut, the cross is nearer to the party that receives nothing.
            double share = both ? 0.5 : Boolean.TRUE.equals(forth) ? 0.64 : 0.36;
            crosses.add(new Point(part(link.from(), link.to(), share), true, ""));
        } else {
            worse.add(link);
        }
    }

    List<Series> series() {
        return Series.withMarks(
                new Series.Ways("", Role.DOWN, Pen.THIN, plain),
                new Series.Ways("slow or lossy", Role.INDETERMINATE, Pen.DASHED, worse),
                // The dashes on the line make the black and yellow tape that the page shows.
                new Series.Ways("cut", Role.FAULT, Pen.FULL, cut),
                new Series.Ways("", Role.MARK, Pen.DASHED, cut),
                new Series.Points("", Role.MARK, Shape.CROSS, crosses),
                cells("believes that it leads", Role.LEADER, Ring.NODE, leaders),
                cells("", Role.DOWN, Ring.NODE, others),
                cells("does not run", Role.FAULT, Ring.NODE, down),
                cells("client", Role.PLAIN, Ring.CLIENT, asking),
                new Series.Points("message between nodes", Role.FAINT, Shape.DIAMOND, between),
                new Series.Points("message with a client", Role.PLAIN, Shape.DIAMOND, ofClients));
    }

    private static Series cells(String name, Role role, Vertex size, List<Cell> cells) {
        return new Series.Cells(name, role, size.x(), size.y(), cells);
    }
}
