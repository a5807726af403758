package dev.anachron.adapter.kraft;

import dev.anachron.host.Journal;
import dev.anachron.host.LogWatcher;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftMessageQueue;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;

/**
 * Release 4.4, in which channel and queue return the futures of responses, and several classes have
 * moved.
 */
final class Kafka44 implements Release {

    private record Entry(RaftMessage message, CompletableFuture<RaftMessage> future)
            implements RaftMessageQueue.QueueEntry {}

    @Override
    public JournalLog log(Journal journal, LogWatcher watcher) {
        final class Log extends JournalLog implements RaftLog {
            Log() {
                super(journal, watcher);
            }

            @Override
            public LogAppendInfo appendAsLeader(Records records, int epoch) {
                return append(((MemoryRecords) records).buffer(), epoch);
            }

            @Override
            public LogAppendInfo appendAsFollower(Records records, int epoch) {
                return append(((MemoryRecords) records).buffer(), epoch);
            }

            @Override
            public LogFetchInfo read(long offset, Isolation isolation, int maxBytes) {
                return new LogFetchInfo(
                        MemoryRecords.readableRecords(bytes(offset, isolation, maxBytes)),
                        new LogOffsetMetadata(offset));
            }
        }
        return new Log();
    }

    @Override
    public Network network(Network.Host host) {
        final class Channel extends Network implements NetworkChannel {
            Channel() {
                super(host);
            }

            @Override
            public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
                CompletableFuture<RaftResponse.Inbound> response = new CompletableFuture<>();
                send(request, response);
                return response;
            }
        }
        return new Channel();
    }

    @Override
    public Inbox<?> inbox() {
        final class Queue extends Inbox<Entry> implements RaftMessageQueue {
            @Override
            public Optional<QueueEntry> poll(long timeoutMillis) {
                return Optional.ofNullable(take(timeoutMillis));
            }

            @Override
            public CompletionStage<RaftMessage> add(RaftMessage message) {
                Entry entry = new Entry(message, new CompletableFuture<>());
                put(entry);
                return entry.future();
            }
        }
        return new Queue();
    }

    @Override
    public Object logContext() {
        return new LogContext();
    }

    @Override
    public CompletionStage<RaftResponse.Outbound> handle(
            KafkaRaftClient<?> client, RaftRequest.Inbound request) {
        return client.handle(request);
    }
}
