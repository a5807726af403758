package dev.anachron.protocol.transactions;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.spi.Request;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A coordinator's state for one transaction, until the decision: its statements, the participants
 * asked, and what it has read and written.
 */
final class Running implements Described {
    final TransactionKey ticket;
    final List<Statement> program;
    /** The participants that have done something for the transaction. */
    final SortedSet<NodeId> participants = new TreeSet<>();
    /**
     * For each participant that has answered, the id of the transaction's branch (its state) there.
     */
    final SortedMap<NodeId, Branch.Id> branches = new TreeMap<>();

    /** The nodes that have not answered yet. */
    final SortedSet<NodeId> awaited = new TreeSet<>();
    /** The nodes with writes of the transaction. */
    final SortedSet<NodeId> writers = new TreeSet<>();

    private final Map<String, Long> valuesByKey = new LinkedHashMap<>();
    private List<Action> actions = new ArrayList<>();
    /** The latest attempt of the transaction's client, which gets the answer. */
    Request request;

    long snapshot;
    /** The commit must have a later time than this. */
    long after;

    /** The index of the next statement in {@link #program}. */
    int next;
    /** Whether participants are asked to vote. */
    boolean prepares;
    /**
     * Whether the commit was proposed to a majority. Then the coordinator alone can no longer abort
     * it.
     */
    boolean proposes;

    Running(Request request, Command.Transaction transaction, long nowNanos) {
        this.ticket = TransactionKey.of(request, nowNanos);
        this.request = request;
        this.program = transaction.statements();
    }

    /**
     * Turns a change of a value that was read into a write, since the client computes the new
     * value.
     */
    Statement resolved(Statement statement) {
        return statement instanceof Statement.Change change
                ? new Statement.Write(
                        change.key(), valuesByKey.getOrDefault(change.key(), 0L) + change.by())
                : statement;
    }

    void did(List<Action> more) {
        actions.addAll(more);
        for (Action action : more) {
            boolean carriesValue =
                    action.kind() != Action.Kind.APPEND && action.kind() != Action.Kind.LOOKED;
            if (carriesValue && action.value() instanceof Value.Int number) {
                valuesByKey.put(action.key(), number.number());
            }
        }
    }

    /** The sum of the numbers that the transaction has read or written, each object once. */
    long sum() {
        return valuesByKey.values().stream().mapToLong(number -> number).sum();
    }

    /** Adds the version numbers of a participant's writes, which are known when it commits. */
    void number(List<Action> writes) {
        Iterator<Action> numbered = writes.iterator();
        SortedSet<String> keys = new TreeSet<>();
        writes.forEach(write -> keys.add(write.key()));
        Map<String, Long> lastVersions = new LinkedHashMap<>();
        List<Action> all = new ArrayList<>();
        for (Action action : actions) {
            Action withVersion = action;
            if (keys.contains(action.key())) {
                if (action.kind().writes()) {
                    withVersion = numbered.next();
                    lastVersions.put(withVersion.key(), withVersion.version());
                } else if (action.writer().equals(ticket.text())) {
                    withVersion = new Action(
                            action.kind(),
                            action.key(),
                            action.value(),
                            lastVersions.getOrDefault(action.key(), 0L),
                            action.writer());
                }
            }
            all.add(withVersion);
        }
        actions = all;
    }

    /** Whether the transaction has written anything. */
    boolean writes() {
        return actions.stream().anyMatch(action -> action.kind().writes());
    }

    Value.Actions result() {
        return new Value.Actions(actions);
    }

    /** Describes the other nodes for which the transaction waits. */
    @Override
    public void describe(Description to) {
        String nodes = NodeId.list(List.copyOf(awaited));
        if (proposes) {
            to.word("a majority to store its decision");
        } else if (prepares) {
            to.value(nodes).word("to vote on the commit");
        } else {
            to.value(nodes).word("to execute a statement");
        }
    }
}
