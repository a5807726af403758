package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.raft.LogEntry.Configuration;
import dev.anachron.spi.Administer;
import dev.anachron.spi.Administer.AddServer;
import dev.anachron.spi.Administer.RemoveServer;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.internal.Instructions;
import dev.anachron.spi.internal.Instructions.Failure;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Lets a leader add and remove servers, one at a time (dissertation, chapter 4) or through joint
 * consensus (section 6 of the paper): a configuration is an entry of the log, and a server uses the
 * latest in its log, committed or not (section 4.1).
 */
final class Membership {
    private final Server server;
    private final Replication replication;
    private final Broadcasts broadcasts;

    Membership(Server server, Replication replication, Broadcasts broadcasts) {
        this.server = server;
        this.replication = replication;
        this.broadcasts = broadcasts;
    }

    /**
     * A member cannot be added again. Only members can be removed, and not the last one. Waiting
     * changes count.
     */
    boolean isPossible(Administer change) {
        if (!(server.role() instanceof Leader leader)) {
            return false;
        }
        List<NodeId> planned = planned(leader);
        return change instanceof AddServer add
                ? !server.isMember(add.node()) || !planned.contains(add.node())
                : change instanceof RemoveServer remove
                        && planned.contains(remove.node())
                        && !whole(change).containsAll(planned);
    }

    /** The members after all waiting changes. */
    private List<NodeId> planned(Leader leader) {
        List<NodeId> next = new ArrayList<>(server.members());
        for (Administer change : leader.changes) {
            if (change instanceof RemoveServer remove) {
                next.remove(remove.node());
            } else if (!next.contains(change.node())) {
                next.add(change.node());
            }
        }
        return next;
    }

    /**
     * The servers that change in one step with this one: joint consensus takes any number (section
     * 6).
     */
    private List<NodeId> whole(Administer change) {
        return server.settings.joint() ? change.together() : List.of(change.node());
    }

    /**
     * Only a leader changes the configuration. Changes that it has not started when it is deposed
     * are lost.
     */
    void onChange(Administer change, Outbox out) {
        List<NodeId> nodes = whole(change);
        boolean complete = change.node().equals(nodes.getLast());
        if (complete && server.role() instanceof Leader leader) {
            for (NodeId node : nodes) {
                leader.requestedIn.put(node, leader.rounds.latest());
                leader.changes.add(
                        change instanceof AddServer ? new AddServer(node) : new RemoveServer(node));
            }
            proceed(out);
        }
    }

    /** Begins the next change, or ends the last one, as soon as that is safe. */
    void proceed(Outbox out) {
        if (!(server.role() instanceof Leader leader) || server.isChanging()) {
            return; // one at a time: old and new majorities overlap (section 4.1)
        }
        if (!server.isMemberItself()) {
            server.becomeFollower(
                    null, out); // the leader's own removal is committed (section 4.2.2)
            return;
        }
        if (server.configuration().isJoint()) { // section 6: the old members are no longer needed
            change(leader, new Configuration(server.configuration().members()), out);
            return;
        }
        Administer next = leader.changes.peek();
        if (next == null) {
            return;
        }
        if (!server.rules.mayChangeMembers(server.hasCommittedOwnTerm())) {
            return;
        }
        if (server.settings.strictReconfigCheck() && !passesCheck(leader, next, out)) {
            return;
        }
        if (server.settings.joint()) {
            changeAll(leader, out);
        } else if (next instanceof AddServer add) {
            add(leader, add.node(), out);
        } else if (next instanceof RemoveServer remove) {
            remove(leader, remove.node(), out);
        }
    }

    private boolean passesCheck(Leader leader, Administer change, Outbox out) {
        ReconfigCheck check = leader.reconfigCheck;
        if (check == null || !check.isFor(change)) {
            check = new ReconfigCheck(server, leader, change);
            leader.reconfigCheck = check;
        }
        if (check.allows(server, leader)) {
            return true;
        }
        if (check.hasExpired(server.nowNanos())) {
            out.refuses(
                    change.node(),
                    to -> to.word("too few members answered for a safe change of members"));
            drop(leader, change.node(), Failure.REFUSED, out);
        }
        return false;
    }

    /** Drops the change of this node. A joint change happens whole or not at all. */
    private void drop(Leader leader, NodeId failed, Failure failure, Outbox out) {
        Long round = leader.requestedIn.get(failed);
        List<Administer> dropped = server.settings.joint()
                ? leader.changes.stream()
                        .filter(change ->
                                Objects.equals(round, leader.requestedIn.get(change.node())))
                        .toList()
                : List.of(leader.changes.element());
        for (Administer change : dropped) {
            NodeId node = change.node();
            leader.changes.remove(change);
            Instructions.fail(out, node, failure);
            if (!server.isMember(node) && leader.find(node) != null) {
                leader.of(node).forgetStall();
                leader.forget(node);
            }
        }
        leader.reconfigCheck = null;
    }

    private boolean mayAdd(Leader leader, NodeId node) {
        return server.settings.voteAtOnce()
                || server.rules.mayAdd(broadcasts.hasCaughtUp(leader, node));
    }

    /** Section 4.2.1: a new server first catches up, without a vote. */
    private void add(Leader leader, NodeId node, Outbox out) {
        if (server.isMember(node)) {
            leader.changes.remove();
            return;
        }
        if (leader.find(node) == null) {
            leader.teach(node, server.log.lastIndex());
            broadcasts.sendNext(leader, node, out);
        }
        if (mayAdd(leader, node)) {
            changeOne(leader, Stream.concat(server.members().stream(), Stream.of(node)), out);
        } else if (givesUp(leader, node, out)) {
            drop(leader, node, Failure.ABORTED, out);
        }
    }

    /**
     * Figure 4.1, AddServer RPC: the change is aborted if the new server makes no progress for an
     * election timeout.
     */
    private boolean givesUp(Leader leader, NodeId node, Outbox out) {
        Leader.Progress progress = leader.of(node);
        if (progress.stalledNanos(server.nowNanos()) <= server.settings.maxElectionNanos()) {
            return false;
        }
        out.refuses(
                node,
                to -> to.value(
                        "it had made no progress for an election timeout while it was being added"));
        return true;
    }

    private void remove(Leader leader, NodeId node, Outbox out) {
        if (server.isMember(node) && server.members().size() > 1) {
            changeOne(leader, server.members().stream().filter(m -> !m.equals(node)), out);
        } else {
            leader.changes.remove();
        }
    }

    /**
     * Section 6: all changes that were asked for, at once, as soon as the new servers have caught
     * up.
     */
    private void changeAll(Leader leader, Outbox out) {
        List<NodeId> old = server.members();
        List<NodeId> next = planned(leader);
        boolean ready = true;
        for (NodeId node : next) {
            if (!server.isMember(node) && leader.find(node) == null) {
                leader.teach(node, server.log.lastIndex());
                broadcasts.sendNext(leader, node, out);
            }
            if (!server.isMember(node) && !mayAdd(leader, node)) {
                ready = false;
                if (givesUp(leader, node, out)) {
                    drop(leader, node, Failure.ABORTED, out);
                    return;
                }
            }
        }
        if (ready) {
            leader.changes.clear();
            List<NodeId> members = server.inOrder(next);
            if (!members.isEmpty() && !members.equals(old)) {
                change(leader, server.rules.changed(members, old), out);
            }
        }
    }

    private void changeOne(Leader leader, Stream<NodeId> members, Outbox out) {
        leader.changes.remove();
        change(leader, new Configuration(server.inOrder(members.toList())), out);
    }

    private void change(Leader leader, Configuration next, Outbox out) {
        leader.reconfigCheck = null;
        Shortcuts.ofChange(server, next, out);
        server.append(next, out);
        leader.reconfigure(server);
        broadcasts.broadcast(leader, out);
        replication.advanceCommit(leader, out);
    }
}
