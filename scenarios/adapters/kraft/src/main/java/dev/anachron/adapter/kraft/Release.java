package dev.anachron.adapter.kraft;

import dev.anachron.host.Journal;
import dev.anachron.host.LogWatcher;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;

/**
 * What differs between releases of Kafka. Each implementation is compiled against its own release,
 * and adds that release's interfaces to the shared classes. The methods of those classes therefore
 * have no {@code @Override}.
 */
interface Release {

    JournalLog log(Journal journal, LogWatcher watcher);

    Network network(Network.Host host);

    Inbox<?> inbox();

    Object logContext();

    CompletionStage<RaftResponse.Outbound> handle(
            KafkaRaftClient<?> client, RaftRequest.Inbound request);

    static Release onClassPath() {
        boolean renamedLog = KafkaRaftClient.class.getResource("RaftLog.class") != null;
        try {
            return Class.forName(
                            Release.class.getPackageName() + (renamedLog ? ".Kafka44" : ".Kafka41"))
                    .asSubclass(Release.class)
                    .getDeclaredConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    static IllegalStateException unsupported(Exception cause) {
        return new IllegalStateException(
                "the adapter does not fit this release of kafka-raft; expected 4.1, 4.2 or 4.4",
                cause);
    }
}
