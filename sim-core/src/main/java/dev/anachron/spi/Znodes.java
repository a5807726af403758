package dev.anachron.spi;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.ZnodeRequest;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The tree of nodes (znodes) of a coordination service such as ZooKeeper, as part of a
 * {@link Store}. It opens and ends sessions, and creates, lists and deletes nodes. Every node is
 * ephemeral: it lives as long as the session that created it. Parents need not be created, and
 * lasting data is in the store's ordinary objects.
 */
public final class Znodes {
    private final SortedMap<String, Znode> nodes = new TreeMap<>();
    /**
     * By parent: how many children it has ever had ({@code born}), which numbers the next one, and
     * the last change of its children.
     */
    private final SortedMap<String, Parent> parents = new TreeMap<>();
    /** The open sessions, with the entries that opened them. */
    private final SortedMap<String, Version> sessions = new TreeMap<>();
    /** The nodes that the latest change removed. */
    private List<Znode> gone = List.of();

    /**
     * A node.
     *
     * @param path its path without the first slash
     * @param session the session that created it
     * @param created the entry that created it
     */
    public record Znode(String path, String session, Version created) {
        /** The path of the node above it. */
        public String parent() {
            return path.substring(0, Math.max(0, path.lastIndexOf('/')));
        }

        /** The last part of the path, which is the name below the parent node. */
        public String name() {
            return path.substring(path.lastIndexOf('/') + 1);
        }
    }

    private record Parent(long born, Version changed) {
        static final Parent NEW = new Parent(0, Version.NONE);
    }

    /** The client whose session this is: c1 for {@code c1/2}. */
    public static NodeId client(String session) {
        return new NodeId(session.substring(0, session.lastIndexOf('/')));
    }

    /** The sequence number at the end of a node's name: 7 for {@code c1-7}. */
    public static long number(String name) {
        return Long.parseLong(name.substring(name.lastIndexOf('-') + 1));
    }

    /** The open sessions. */
    public List<String> sessions() {
        return List.copyOf(sessions.keySet());
    }

    /** Whether the session has begun and not ended. */
    public boolean isOpen(String session) {
        return sessions.containsKey(session);
    }

    /** The nodes that the latest change removed. */
    public List<Znode> gone() {
        return gone;
    }

    /**
     * The last change of a node, or of the names below it; {@link Version#NONE} when there is none.
     */
    public Version changed(String path, boolean children) {
        if (children) {
            return parents.getOrDefault(path, Parent.NEW).changed;
        }
        Znode node = nodes.get(path);
        return node == null ? Version.NONE : node.created;
    }

    /** Answers a request that changes nothing. */
    public Value look(ZnodeRequest asked) {
        if (asked.verb() == ZnodeRequest.Verb.EXISTS) {
            return Value.of(nodes.containsKey(asked.key()));
        }
        List<Value> names = new ArrayList<>();
        nodes.values().stream()
                .filter(node -> node.parent().equals(asked.key()))
                .forEach(node -> names.add(new Value.Word(node.name())));
        return new Value.Listing(names);
    }

    /** Executes a change. In a session that has ended, it has no effect and answers nothing. */
    Value apply(ZnodeRequest command, Version at) {
        gone = List.of();
        String session = command.session();
        if (command.verb() == ZnodeRequest.Verb.OPEN) {
            sessions.put(session, at);
            return Value.of(true);
        }
        if (!isOpen(session)) {
            return Value.NIL;
        }
        return switch (command.verb()) {
            case END -> {
                sessions.remove(session);
                gone = nodes.values().stream()
                        .filter(node -> node.session.equals(session))
                        .toList();
                gone.forEach(node -> remove(node, at));
                yield Value.of(true);
            }
            case CREATE -> create(command.key(), session, at);
            case CREATE_NUMBERED -> {
                String parent = new Znode(command.key(), session, at).parent();
                long number = parents.getOrDefault(parent, Parent.NEW).born;
                yield create(command.key() + number, session, at);
            }
            case DELETE -> {
                Znode node = nodes.get(command.key());
                if (node != null) {
                    gone = List.of(node);
                    remove(node, at);
                }
                yield Value.of(node != null);
            }
            default -> look(command);
        };
    }

    private Value create(String path, String session, Version at) {
        if (nodes.containsKey(path)) {
            return Value.of(false);
        }
        Znode node = new Znode(path, session, at);
        nodes.put(path, node);
        long born = parents.getOrDefault(node.parent(), Parent.NEW).born;
        parents.put(node.parent(), new Parent(born + 1, at));
        return new Value.Word(node.name());
    }

    private void remove(Znode node, Version at) {
        nodes.remove(node.path);
        long born = parents.getOrDefault(node.parent(), Parent.NEW).born;
        parents.put(node.parent(), new Parent(born, at));
    }

    /** Becomes a copy of another tree. */
    void take(Znodes other) {
        nodes.putAll(other.nodes);
        parents.putAll(other.parents);
        sessions.putAll(other.sessions);
    }
}
