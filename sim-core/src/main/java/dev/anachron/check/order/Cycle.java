package dev.anachron.check.order;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A short cycle of an {@link Order}: each operation must come before the next, and the last before
 * the first.
 */
public final class Cycle {
    /** The edge of a {@link PathStep} that follows from the order of a session alone. */
    public static final int SESSION = -1;

    /** After this many visited operations, the first cycle found is good enough. */
    private static final long WORK = 20_000_000;
    /** The search starts from at most this many edges. */
    private static final int TRIES = 200;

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

    private Cycle(Order order) {
        this.order = order;
        this.out = order.byStart();
        int size = order.size();
        this.reachedBy = new int[size];
        this.distance = new int[size];
        Arrays.fill(distance, Integer.MAX_VALUE);
    }

    /** The shortest cycle that a bounded search finds in an order that has one. */
    public static List<PathStep> shortest(Order order) {
        Cycle cycle = new Cycle(order);
        List<PathStep> best = List.of();
        int tries = 0;
        for (int edge : candidates(order)) {
            if (!cycle.mayStart(edge)) {
                continue;
            }
            if (tries++ >= TRIES || (cycle.work > WORK && !best.isEmpty())) {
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

    /** The order of an open client has no cycle by itself, and its edges are told as one step. */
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
     * The edges from which to look for a cycle. The edges of one cycle come first, so that the search
     * finds at least this one. Then come all others between operations that may be on a cycle:
     * edges with a reason before edges without, and later edges before earlier ones.
     */
    private static int[] candidates(Order order) {
        boolean[] bound = onCycles(order);
        IntList found = someCycle(order, bound);
        for (boolean reasoned : new boolean[] {true, false}) {
            for (int edge = order.edges() - 1; edge >= 0; edge--) {
                boolean both = bound[order.from(edge)] && bound[order.to(edge)];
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
    private static IntList someCycle(Order order, boolean[] bound) {
        Incidence in = order.byEnd();
        int[] visit = new int[bound.length];
        int now = 0;
        while (!bound[now]) {
            now++;
        }
        IntList walk = new IntList();
        while (visit[now] == 0) {
            visit[now] = walk.size() + 1;
            int edge = edgeTo(order, in, bound, now);
            walk.add(edge);
            now = edge == SESSION ? order.previous(now) : order.from(edge);
        }
        IntList cycle = new IntList();
        for (int i = visit[now] - 1; i < walk.size(); i++) {
            if (walk.get(i) != SESSION) {
                cycle.add(walk.get(i));
            }
        }
        return cycle;
    }

    private static int edgeTo(Order order, Incidence in, boolean[] bound, int now) {
        for (int at = in.begin(now); at < in.end(now); at++) {
            if (bound[order.from(in.edge(at))]) {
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
        boolean[] left = new boolean[size];
        for (int i = 0; i < size; i++) {
            left[i] = order.within(i);
        }
        Incidence in = order.byEnd();
        Incidence out = order.byStart();
        strip(order, left, in, true, out);
        strip(order, left, out, false, in);
        return left;
    }

    private static void strip(
            Order order, boolean[] left, Incidence towards, boolean forward, Incidence away) {
        int size = left.length;
        int[] open = new int[size];
        Deque<Integer> free = new ArrayDeque<>();
        for (int i = 0; i < size; i++) {
            if (!left[i]) {
                continue;
            }
            int beside = forward ? order.previous(i) : order.next(i);
            open[i] = beside >= 0 && left[beside] ? 1 : 0;
            for (int at = towards.begin(i); at < towards.end(i); at++) {
                int edge = towards.edge(at);
                open[i] += left[forward ? order.from(edge) : order.to(edge)] ? 1 : 0;
            }
            if (open[i] == 0) {
                free.add(i);
            }
        }
        while (!free.isEmpty()) {
            int now = free.remove();
            left[now] = false;
            int beside = forward ? order.next(now) : order.previous(now);
            if (beside >= 0 && left[beside] && --open[beside] == 0) {
                free.add(beside);
            }
            for (int at = away.begin(now); at < away.end(now); at++) {
                int edge = away.edge(at);
                int other = forward ? order.to(edge) : order.from(edge);
                if (left[other] && --open[other] == 0) {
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
        Cycle search = new Cycle(order);
        List<PathStep> steps = search.path(from, to, edges, Integer.MAX_VALUE);
        return steps == null ? null : search.withoutJunctions(steps);
    }

    /**
     * A breadth-first search in which steps within a session are free: however many they are, a
     * sentence tells them as one.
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
            int now = queue.remove();
            work++;
            if (now == to) {
                found = true;
                break;
            }
            if (distance[now] >= limit) {
                continue;
            }
            int beside = order.next(now);
            if (beside >= 0 && distance[now] < distance[beside]) {
                distance[beside] = distance[now];
                reachedBy[beside] = SESSION;
                touched.add(beside);
                queue.addFirst(beside);
            }
            for (int at = out.begin(now); at < out.end(now); at++) {
                int edge = out.edge(at);
                int later = order.to(edge);
                int cost = isClientOrder(edge) ? 0 : 1;
                if (edge < edges && distance[now] + cost < distance[later]) {
                    distance[later] = distance[now] + cost;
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
        int now = to;
        while (now != from) {
            int end = now;
            int edge = reachedBy[now];
            if (edge == SESSION || isClientOrder(edge)) {
                while (now != from
                        && (reachedBy[now] == SESSION || isClientOrder(reachedBy[now]))) {
                    now = isClientOrder(reachedBy[now])
                            ? order.from(reachedBy[now])
                            : order.previous(now);
                }
            } else {
                now = order.from(edge);
            }
            steps.addFirst(new PathStep(now, end, isClientOrder(edge) ? SESSION : edge));
        }
        return List.copyOf(steps);
    }

    private boolean isClientOrder(int edge) {
        return edge >= 0 && order.why(edge) == Order.OWN;
    }
}
