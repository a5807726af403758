package dev.anachron.check.session;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A graph of "is not newer than" between the changes of a register, in which {@link
 * OverlappingAnswers} looks for a cycle. Edges pass through helper nodes, one per moment of a
 * client, so their number stays linear. Only a cycle through two changes counts.
 */
final class ChangeGraph {
    private static final int NONE = -1;

    private static final class Node {
        /** The change; {@link #NONE} if the node is a client's moment. */
        final int change;

        final List<Edge> out = new ArrayList<>(2);
        final List<Node> in = new ArrayList<>(2);
        boolean visited;
        boolean placed;

        Node(int change) {
            this.change = change;
        }
    }

    /** An edge, with the operation that demands it or {@link #NONE}. */
    private record Edge(Node from, Node to, int operation) {}

    private final NavigableMap<Integer, Node> changes = new TreeMap<>();

    /** A growing set of changes. */
    final class Past {
        private @Nullable Node latest;

        void add(int change, int operation) {
            Node next = new Node(NONE);
            link(node(change), next, operation);
            if (latest != null) {
                link(latest, next, NONE);
            }
            latest = next;
        }

        /** No change in the set so far is newer than this one. */
        void comesBefore(int change, int operation) {
            if (latest != null) {
                link(latest, node(change), operation);
            }
        }
    }

    Past past() {
        return new Past();
    }

    /** The changes that have edges, in ascending order. */
    List<Integer> changes() {
        return List.copyOf(changes.keySet());
    }

    private Node node(int change) {
        return changes.computeIfAbsent(change, Node::new);
    }

    private static void link(Node from, Node to, int operation) {
        from.out.add(new Edge(from, to, operation));
        to.in.add(from);
    }

    /**
     * The operations on a cycle through two changes, by Kosaraju's algorithm; empty if there is
     * none.
     */
    List<Integer> cycle() {
        Deque<Node> finished = new ArrayDeque<>();
        changes.values().forEach(change -> visit(change, finished));
        for (Node root : finished) {
            List<Node> changesOnCycle =
                    component(root).stream().filter(node -> node.change != NONE).toList();
            if (changesOnCycle.size() > 1) {
                List<Integer> operations = path(changesOnCycle.get(0), changesOnCycle.get(1));
                operations.addAll(path(changesOnCycle.get(1), changesOnCycle.get(0)));
                return operations;
            }
        }
        return List.of();
    }

    private static void visit(Node start, Deque<Node> finished) {
        Deque<Map.Entry<Node, Iterator<Edge>>> pending = new ArrayDeque<>();
        enter(start, pending);
        while (!pending.isEmpty()) {
            Iterator<Edge> edges = pending.element().getValue();
            if (edges.hasNext()) {
                enter(edges.next().to(), pending);
            } else {
                finished.push(pending.pop().getKey());
            }
        }
    }

    private static void enter(Node node, Deque<Map.Entry<Node, Iterator<Edge>>> pending) {
        if (!node.visited) {
            node.visited = true;
            pending.push(Map.entry(node, node.out.iterator()));
        }
    }

    /** The nodes that reach this one and belong to no earlier component. */
    private static List<Node> component(Node root) {
        List<Node> found = new ArrayList<>();
        Queue<Node> pending = new ArrayDeque<>(List.of(root));
        while (!pending.isEmpty()) {
            Node node = pending.remove();
            if (!node.placed) {
                node.placed = true;
                found.add(node);
                pending.addAll(node.in);
            }
        }
        return found;
    }

    private static List<Integer> path(Node from, Node to) {
        Map<Node, Edge> reachedBy = new LinkedHashMap<>();
        Queue<Edge> pending = new ArrayDeque<>(from.out);
        while (!reachedBy.containsKey(to)) {
            Edge edge = pending.remove();
            if (!edge.to().equals(from) && reachedBy.putIfAbsent(edge.to(), edge) == null) {
                pending.addAll(edge.to().out);
            }
        }
        List<Integer> operations = new ArrayList<>();
        for (Edge edge = reachedBy.get(to); edge != null; edge = reachedBy.get(edge.from())) {
            operations.add(edge.operation());
            operations.add(edge.to().change);
        }
        operations.removeIf(operation -> operation == NONE);
        return operations;
    }
}
