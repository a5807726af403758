package dev.anachron.check.order.graph;

import dev.anachron.check.IntList;
import dev.anachron.check.order.dependency.ClientOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds a short cycle in an {@link Order}, as the proof of a violation: each operation must come
 * before the next, and the last before the first. It also finds the shortest path between two
 * operations.
 */
public final class ShortestCycle {
    /** The edge of a {@link PathStep} that follows from the order of a session alone. */
    public static final int SESSION = -1;

    /** After this many visited operations, the first cycle found is good enough. */
    private static final long MAX_VISITS = 20_000_000;
    /** The search starts from at most this many edges. */
    private static final int MAX_TRIES = 200;

    private final Order order;
    private final Incidence out;
    private final int[] reachedBy;
    private final int[] distance;
    private long work;

    /**
     * A step of a cycle or a path, from one operation to a later one.
     *
     * @param edge the edge of the order that demands it, or {@link #SESSION}
     */
    public record PathStep(int from, int to, int edge) {}

    private ShortestCycle(Order order) {
        this.order = order;
        this.out = order.byStart();
        int size = order.size();
        this.reachedBy = new int[size];
        this.distance = new int[size];
        Arrays.fill(distance, Integer.MAX_VALUE);
    }

    /** The shortest cycle that a bounded search finds in an order that has one. */
    public static List<PathStep> shortest(Order order) {
        ShortestCycle cycle = new ShortestCycle(order);
        List<PathStep> best = List.of();
        int tries = 0;
        for (int edge : candidates(order)) {
            if (!cycle.mayStart(edge)) {
                continue;
            }
            if (tries++ >= MAX_TRIES || (cycle.work > MAX_VISITS && !best.isEmpty())) {
                break;
            }
            int limit = best.isEmpty() ? Integer.MAX_VALUE : cost(best) - 1;
            List<PathStep> back =
                    cycle.path(order.to(edge), order.from(edge), order.edges(), limit);
            if (back != null) {
                List<PathStep> steps = new ArrayList<>();
                steps.add(new PathStep(order.from(edge), order.to(edge), edge));
                steps.addAll(back);
                best = cycle.withoutJunctions(steps);
            }
        }
        return best;
    }

    /**
     * Whether to search from this edge. Edges of junctions and of an open client's own order form
     * no cycle by themselves.
     */
    private boolean mayStart(int edge) {
        ClientOrder clients = order.dependencies().clientOrder();
        int from = order.from(edge);
        return !order.isJunction(from)
                && !(isClientOrder(edge) && clients.isOpen(clients.client(from)));
    }

    /** Joins a step that ends at a junction with the next one. */
    private List<PathStep> withoutJunctions(List<PathStep> steps) {
        List<PathStep> joined = new ArrayList<>();
        for (PathStep step : steps) {
            if (order.isJunction(step.from())) {
                PathStep first = joined.removeLast();
                joined.add(new PathStep(first.from(), step.to(), first.edge()));
            } else {
                joined.add(step);
            }
        }
        return joined;
    }

    private static int cost(List<PathStep> steps) {
        return (int) steps.stream().filter(step -> step.edge() != SESSION).count();
    }

    /**
     * The edges from which to look for a cycle. The edges of one cycle come first, so that the
     * search finds at least this one. Then come all others between operations that may be on a
     * cycle: edges with a reason before edges without, and later edges before earlier ones.
     */
    private static int[] candidates(Order order) {
        boolean[] onCycle = onCycles(order);
        IntList found = someCycle(order, onCycle);
        for (boolean reasoned : new boolean[] {true, false}) {
            for (int edge = order.edges() - 1; edge >= 0; edge--) {
                boolean both = onCycle[order.from(edge)] && onCycle[order.to(edge)];
                if (both && (order.why(edge) >= 0) == reasoned) {
                    found.add(edge);
                }
            }
        }
        return found.toArray();
    }

    /**
     * Walks backwards from edge to edge until it reaches an operation for the second time. The
     * edges since the first time are a cycle.
     */
    private static IntList someCycle(Order order, boolean[] onCycle) {
        Incidence in = order.byEnd();
        int[] visit = new int[onCycle.length];
        int node = 0;
        while (!onCycle[node]) {
            node++;
        }
        IntList walk = new IntList();
        while (visit[node] == 0) {
            visit[node] = walk.size() + 1;
            int edge = edgeTo(order, in, onCycle, node);
            walk.add(edge);
            node = edge == SESSION ? order.previous(node) : order.from(edge);
        }
        IntList cycle = new IntList();
        for (int i = visit[node] - 1; i < walk.size(); i++) {
            if (walk.get(i) != SESSION) {
                cycle.add(walk.get(i));
            }
        }
        return cycle;
    }

    private static int edgeTo(Order order, Incidence in, boolean[] onCycle, int node) {
        for (int at = in.begin(node); at < in.end(node); at++) {
            if (onCycle[order.from(in.edge(at))]) {
                return in.edge(at);
            }
        }
        return SESSION;
    }

    /**
     * The operations that may be on a cycle. Operations without a predecessor or without a
     * successor are not, so they are removed, until each one that is left has both.
     */
    private static boolean[] onCycles(Order order) {
        int size = order.size();
        boolean[] remaining = new boolean[size];
        for (int i = 0; i < size; i++) {
            remaining[i] = order.within(i);
        }
        Incidence in = order.byEnd();
        Incidence out = order.byStart();
        removeLooseEnds(order, remaining, in, true, out);
        removeLooseEnds(order, remaining, out, false, in);
        return remaining;
    }

    /**
     * Repeatedly removes the nodes without a predecessor if {@code forward}, or else those without
     * a successor.
     */
    private static void removeLooseEnds(
            Order order, boolean[] remaining, Incidence towards, boolean forward, Incidence away) {
        int size = remaining.length;
        int[] degree = new int[size];
        Deque<Integer> free = new ArrayDeque<>();
        for (int i = 0; i < size; i++) {
            if (!remaining[i]) {
                continue;
            }
            int neighbour = forward ? order.previous(i) : order.next(i);
            degree[i] = neighbour >= 0 && remaining[neighbour] ? 1 : 0;
            for (int at = towards.begin(i); at < towards.end(i); at++) {
                int edge = towards.edge(at);
                degree[i] += remaining[forward ? order.from(edge) : order.to(edge)] ? 1 : 0;
            }
            if (degree[i] == 0) {
                free.add(i);
            }
        }
        while (!free.isEmpty()) {
            int node = free.remove();
            remaining[node] = false;
            int neighbour = forward ? order.next(node) : order.previous(node);
            if (neighbour >= 0 && remaining[neighbour] && --degree[neighbour] == 0) {
                free.add(neighbour);
            }
            for (int at = away.begin(node); at < away.end(node); at++) {
                int edge = away.edge(at);
                int other = forward ? order.to(edge) : order.from(edge);
                if (remaining[other] && --degree[other] == 0) {
                    free.add(other);
                }
            }
        }
    }

    /**
     * The shortest path between two operations over the first {@code edges} edges of an order; null
     * if there is none.
     */
    public static @Nullable List<PathStep> path(Order order, int from, int to, int edges) {
        ShortestCycle search = new ShortestCycle(order);
        List<PathStep> steps = search.path(from, to, edges, Integer.MAX_VALUE);
        return steps == null ? null : search.withoutJunctions(steps);
    }

    /**
     * A breadth-first search in which steps within a session cost nothing, because the explanation
     * shows them as one step.
     */
    private @Nullable List<PathStep> path(int from, int to, int edges, int limit) {
        IntList touched = new IntList();
        Deque<Integer> queue = new ArrayDeque<>();
        distance[from] = 0;
        reachedBy[from] = Order.GIVEN;
        touched.add(from);
        queue.add(from);
        boolean found = false;
        while (!queue.isEmpty()) {
            int node = queue.remove();
            work++;
            if (node == to) {
                found = true;
                break;
            }
            if (distance[node] >= limit) {
                continue;
            }
            int neighbour = order.next(node);
            if (neighbour >= 0 && distance[node] < distance[neighbour]) {
                distance[neighbour] = distance[node];
                reachedBy[neighbour] = SESSION;
                touched.add(neighbour);
                queue.addFirst(neighbour);
            }
            for (int at = out.begin(node); at < out.end(node); at++) {
                int edge = out.edge(at);
                int later = order.to(edge);
                int cost = isClientOrder(edge) ? 0 : 1;
                if (edge < edges && distance[node] + cost < distance[later]) {
                    distance[later] = distance[node] + cost;
                    reachedBy[later] = edge;
                    touched.add(later);
                    if (cost == 0) {
                        queue.addFirst(later);
                    } else {
                        queue.addLast(later);
                    }
                }
            }
        }
        List<PathStep> steps = found ? stepsBack(from, to) : null;
        for (int i = 0; i < touched.size(); i++) {
            distance[touched.get(i)] = Integer.MAX_VALUE;
        }
        return steps;
    }

    private List<PathStep> stepsBack(int from, int to) {
        Deque<PathStep> steps = new ArrayDeque<>();
        int node = to;
        while (node != from) {
            int end = node;
            int edge = reachedBy[node];
            if (edge == SESSION || isClientOrder(edge)) {
                while (node != from
                        && (reachedBy[node] == SESSION || isClientOrder(reachedBy[node]))) {
                    node = isClientOrder(reachedBy[node])
                            ? order.from(reachedBy[node])
                            : order.previous(node);
                }
            } else {
                node = order.from(edge);
            }
            steps.addFirst(new PathStep(node, end, isClientOrder(edge) ? SESSION : edge));
        }
        return List.copyOf(steps);
    }

    private boolean isClientOrder(int edge) {
        return edge >= 0 && order.why(edge) == Order.OWN;
    }
}
