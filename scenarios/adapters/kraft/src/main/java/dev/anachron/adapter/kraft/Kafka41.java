package dev.anachron.adapter.kraft;

import dev.anachron.host.Journal;
import dev.anachron.host.LogWatcher;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.Records;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftMessageQueue;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.ReplicatedLog;
import org.jspecify.annotations.Nullable;

/** Releases 4.1 and 4.2, in which a request holds the future of its response. */
final class Kafka41 implements Release {

    @Override
    public JournalLog log(Journal journal, LogWatcher watcher) {
        final class Log extends JournalLog implements ReplicatedLog {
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
            public LogFetchInfo read(long offset, Isolation isolation) {
                return new LogFetchInfo(
                        MemoryRecords.readableRecords(
                                bytes(offset, isolation, KafkaRaftClient.MAX_FETCH_SIZE_BYTES)),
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
            public void send(RaftRequest.Outbound request) {
                send(request, request.completion);
            }
        }
        return new Channel();
    }

    @Override
    public Inbox<?> inbox() {
        final class Queue extends Inbox<RaftMessage> implements RaftMessageQueue {
            @Override
            public @Nullable RaftMessage poll(long timeoutMillis) {
                return take(timeoutMillis);
            }

            @Override
            public void add(RaftMessage message) {
                put(message);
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
        client.handle(request);
        return request.completion;
    }
}
