package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.protocol.raft.LogEntry.Records;
import dev.anachron.spi.Administer;
import dev.anachron.spi.Durable;
import dev.anachron.spi.GroupCommit;
import dev.anachron.spi.Message;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.ReplicatedLog;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Offers Raft as a replicated log to another protocol, such as a shard of a database. That protocol
 * appends records, and its {@link Reader} gets them once they are committed.
 */
public final class LogServer implements ReplicatedLog {
    private final RaftNode raft;
    private final Server server;
    private final Reader reader;
    /** The last entry that was passed to the reader. */
    private long passed;

    /** A server of the group in this context. */
    public LogServer(NodeContext context, Reader reader) {
        this.raft = new RaftNode(new NodeContext(
                context.self(),
                context.nodes(),
                context.regions(),
                context.random(),
                context.clock(),
                settings(context.settings()),
                context.saved()));
        this.server = raft.server();
        this.reader = reader;
    }

    /** The settings of a group that serves no clients; those of its elections can be chosen. */
    private static Settings settings(Settings given) {
        Map<String, Object> all = new TreeMap<>();
        all.put("election-timeout", new Settings.Range(150_000_000, 300_000_000));
        all.put("heartbeat", 50_000_000L);
        for (String flag : List.of("pre-vote", "preferred-starts", GroupCommit.SETTING.name())) {
            all.put(flag, given.has(flag) && given.flag(flag));
        }
        all.put("step-down-after", given.duration("step-down-after", 0));
        all.put("check-quorum", true);
        all.put("snapshot-every", 0L);
        all.put("members", 0L);
        all.put("pipelining", false);
        all.put("reads", "log");
        all.put("lease-clock", "monotonic");
        all.put("clock-drift-bound", 0.0);
        all.put("read-batch", 0L);
        all.put("lease-check", "on-answer");
        all.put("max-staleness", 0L);
        all.put("session-wait", 0L);
        all.put("commit-wait", false);
        all.put("bugs", List.of());
        for (String range : List.of("election-timeout", "failover-wait")) {
            if (given.has(range)) {
                all.put(range, given.range(range));
            }
        }
        if (given.has("heartbeat")) {
            all.put("heartbeat", given.duration("heartbeat"));
        }
        return Settings.of(all);
    }

    @Override
    public void start(Outbox out) {
        raft.start(out);
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        raft.onMessage(from, message, out);
        pass(out);
    }

    @Override
    public void onTimer(Timer timer, Outbox out) {
        raft.onTimer(timer, out);
        pass(out);
    }

    @Override
    public long append(List<Durable> records, Outbox out) {
        long position = raft.append(new Records(records), out);
        pass(out);
        return position;
    }

    private void pass(Outbox out) {
        while (passed < server.replica.applied().position()) {
            passed++;
            if (server.log.get(passed).content() instanceof Records records) {
                reader.committed(passed, records.all(), out);
            }
        }
    }

    @Override
    public Version last() {
        return server.log.last();
    }

    @Override
    public List<Durable> records() {
        List<Durable> all = new ArrayList<>();
        for (long index = 1; index <= server.log.lastIndex(); index++) {
            if (server.log.get(index).content() instanceof Records records) {
                all.addAll(records.all());
            }
        }
        return all;
    }

    @Override
    public long leadsIn() {
        return server.role() instanceof Leader leader
                        && server.hasCommittedOwnTerm()
                        && server.nowNanos() >= leader.servesFromNanos
                ? server.currentTerm()
                : 0;
    }

    @Override
    public @Nullable NodeId leader() {
        return server.role() instanceof Leader ? server.self() : server.leader();
    }

    @Override
    public boolean heeds(Administer instruction) {
        return raft.heeds(instruction);
    }

    @Override
    public NodeState state() {
        return raft.state();
    }

    @Override
    public @Nullable Message combine(Message first, Message second) {
        return raft.combine(first, second);
    }
}
