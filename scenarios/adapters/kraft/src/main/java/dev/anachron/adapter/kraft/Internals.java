package dev.anachron.adapter.kraft;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumState;

/**
 * The two package-private members of {@link KafkaRaftClient} that Kafka's own simulation tests use,
 * too.
 */
final class Internals {
    private Internals() {}

    /** The public constructor would choose a queue that blocks, and buffers of 8 MB. */
    @SuppressWarnings("unchecked")
    static <T> KafkaRaftClient<T> newClient(List<Object> arguments) {
        try {
            Constructor<?> constructor = Stream.of(KafkaRaftClient.class.getDeclaredConstructors())
                    .filter(method -> method.getParameterCount() == arguments.size())
                    .findAny()
                    .orElseThrow(NoSuchMethodException::new);
            constructor.setAccessible(true);
            return (KafkaRaftClient<T>) constructor.newInstance(arguments.toArray());
        } catch (ReflectiveOperationException e) {
            throw Release.unsupported(e);
        }
    }

    static QuorumState quorum(KafkaRaftClient<?> client) {
        try {
            Method method = KafkaRaftClient.class.getDeclaredMethod("quorum");
            method.setAccessible(true);
            return (QuorumState) method.invoke(client);
        } catch (ReflectiveOperationException e) {
            throw Release.unsupported(e);
        }
    }
}
