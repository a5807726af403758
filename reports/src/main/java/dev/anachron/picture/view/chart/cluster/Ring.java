package dev.anachron.picture.view.chart.cluster;

import dev.anachron.base.NodeId;
import dev.anachron.picture.figure.Series.Vertex;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Places nodes in a ring and clients in another around it. It tries several radii and angles until
 * no two are too close.
 *
 * @param nodes the number of nodes, whose positions come first
 */
record Ring(Map<NodeId, Vertex> places, int nodes) {
    /** The width and height of a node. */
    static final Vertex NODE = new Vertex(126, 46);

    static final Vertex CLIENT = new Vertex(64, 26);

    /**
     * The distances of the nodes from the middle that are tried if there are clients outside; the
     * usual one first.
     */
    private static final List<Double> INNER_RADII = List.of(0.62, 0.55, 0.5, 0.7, 0.75, 0.8);

    /**
     * The angles by which clients are turned, as fractions of the distance between two of them; the
     * usual one first.
     */
    private static final List<Double> TURNS = List.of(0.5, 0.25, 0.75, 0.0, 0.33, 0.67);

    /** With less space between two parties, a line and a text do not fit. */
    static final double APART = 20;

    /** Positions that fill a field of this size around the origin. */
    static Ring of(List<NodeId> nodes, List<NodeId> clients, Vertex field) {
        Ring best = of(nodes, clients, field, INNER_RADII.getFirst(), TURNS.getFirst());
        double widestGap = best.gap();
        for (double inner : INNER_RADII) {
            for (double turn : TURNS) {
                if (widestGap >= APART) {
                    return best;
                }
                Ring other = of(nodes, clients, field, inner, turn);
                if (other.gap() > widestGap) {
                    best = other;
                    widestGap = other.gap();
                }
            }
        }
        return best;
    }

    private static Ring of(
            List<NodeId> nodes, List<NodeId> clients, Vertex field, double inner, double turn) {
        Map<NodeId, Vertex> places = new LinkedHashMap<>();
        put(places, nodes, clients.isEmpty() ? 1 : inner, 0);
        put(places, clients, 1, turn * 2 * Math.PI / Math.max(1, clients.size()));
        DoubleSummaryStatistics across =
                places.values().stream().mapToDouble(Vertex::x).summaryStatistics();
        DoubleSummaryStatistics down =
                places.values().stream().mapToDouble(Vertex::y).summaryStatistics();
        double right = (field.x() - NODE.x()) / 2 - 8;
        double top = (field.y() - NODE.y()) / 2 - 6;
        places.replaceAll((party, at) ->
                new Vertex(right * normalised(at.x(), across), top * normalised(at.y(), down)));
        return new Ring(places, nodes.size());
    }

    private static void put(
            Map<NodeId, Vertex> places, List<NodeId> parties, double radius, double turn) {
        for (int i = 0; i < parties.size(); i++) {
            double angle = turn + 2 * Math.PI * i / parties.size();
            places.put(
                    parties.get(i),
                    new Vertex(radius * StrictMath.sin(angle), radius * StrictMath.cos(angle)));
        }
    }

    /** The relative position of a value, from -1 for the least to 1 for the greatest. */
    private static double normalised(double value, DoubleSummaryStatistics all) {
        double half = Math.max(0.25, (all.getMax() - all.getMin()) / 2);
        return (value - (all.getMin() + all.getMax()) / 2) / half;
    }

    /** The least distance between two parties; negative if they overlap. */
    double gap() {
        List<Vertex> at = new ArrayList<>(places.values());
        double least = Double.MAX_VALUE;
        for (int node = 0; node < at.size(); node++) {
            for (int other = 0; other < node; other++) {
                double across = Math.abs(at.get(node).x() - at.get(other).x())
                        - (size(node).x() + size(other).x()) / 2;
                double down = Math.abs(at.get(node).y() - at.get(other).y())
                        - (size(node).y() + size(other).y()) / 2;
                least = Math.min(least, Math.max(across, down));
            }
        }
        return least;
    }

    private Vertex size(int number) {
        return number < nodes ? NODE : CLIENT;
    }

    Vertex at(NodeId party) {
        Vertex place = places.get(party);
        return place == null ? new Vertex(0, 0) : place;
    }

    boolean has(NodeId party) {
        return places.containsKey(party);
    }
}
