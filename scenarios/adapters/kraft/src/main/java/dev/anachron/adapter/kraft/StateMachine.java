package dev.anachron.adapter.kraft;

import dev.anachron.base.NodeId;
import dev.anachron.base.Phrase;
import dev.anachron.host.Registers;
import dev.anachron.host.Registers.Change;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.errors.NotLeaderException;
import org.apache.kafka.snapshot.SnapshotReader;
import org.jspecify.annotations.Nullable;

/**
 * Serves clients' requests on a KRaft node, as Kafka's controller does: the leader appends each
 * request to the log, and answers when it is committed and applied to the registers. Eventual reads
 * are answered at once.
 */
final class StateMachine implements RaftClient.Listener<Change> {
    private final RaftClient<Change> client;
    private final List<NodeId> nodes;
    private final Registers registers;
    private final Outbox out;
    private final Map<NodeId, Request> waiting = new HashMap<>();
    private LeaderAndEpoch leader = LeaderAndEpoch.UNKNOWN;
    private long applied;

    StateMachine(RaftClient<Change> client, List<NodeId> nodes, Registers registers, Outbox out) {
        this.client = client;
        this.nodes = nodes;
        this.registers = registers;
        this.out = out;
    }

    long applied() {
        return applied;
    }

    void serve(Request request) {
        if (request.command().readsOnly() && request.level().equals(ConsistencyLevel.EVENTUAL)) {
            answer(request);
        } else if (!ChangeSerde.canWrite(request.command())) {
            Phrase why = new Phrase("the adapter has only read, write and cas of numbers");
            out.reply(request, new Response.Refused(request.serial(), request.attempt(), why));
        } else if (leader.leaderId().equals(client.nodeId()) && append(request)) {
            waiting.put(request.client(), request);
        } else {
            out.reply(
                    request,
                    new Response.Redirect(request.serial(), request.attempt(), otherLeader()));
        }
    }

    /**
     * Appends the request to the log; false if the node has resigned, which KRaft does not tell its
     * listeners.
     */
    private boolean append(Request request) {
        try {
            client.prepareAppend(leader.epoch(), List.of(Change.of(request)));
            client.schedulePreparedAppend();
            return true;
        } catch (NotLeaderException e) {
            return false;
        }
    }

    private @Nullable NodeId otherLeader() {
        return leader.leaderId().isEmpty() || leader.leaderId().equals(client.nodeId())
                ? null
                : nodes.get(leader.leaderId().getAsInt() - 1);
    }

    private void answer(Request request) {
        Response response = registers.answer(request);
        if (response != null) {
            out.reply(request, response);
        }
    }

    @Override
    public void handleCommit(BatchReader<Change> reader) {
        try (reader) {
            reader.forEachRemaining(this::apply);
        }
    }

    private void apply(Batch<Change> batch) {
        applied = batch.baseOffset();
        for (Change change : batch.records()) {
            registers.apply(++applied, change);
            Request request = waiting.get(change.client());
            if (request != null && request.serial() == change.serial()) {
                waiting.remove(change.client());
                answer(request);
            }
        }
        applied = batch.lastOffset() + 1;
    }

    @Override
    public void handleLeaderChange(LeaderAndEpoch leader) {
        this.leader = leader;
    }

    @Override
    public void handleLoadSnapshot(SnapshotReader<Change> reader) {
        throw new IllegalStateException("a snapshot is loaded, but the adapter takes none");
    }

    /** Release 4.4 calls this for the snapshot with which a log was formatted. */
    public void handleLoadBootstrap(SnapshotReader<Change> reader) {
        handleLoadSnapshot(reader);
    }
}
