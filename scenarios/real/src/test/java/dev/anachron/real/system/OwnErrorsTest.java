package dev.anachron.real.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.grpc.Status;
import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisDataException;

/** A wrong request of ours is neither a refusal nor an unknown outcome. */
class OwnErrorsTest {
    @Test
    void withPostgreSql() {
        assertThat(PostgreSqlClient.outcome(new SQLException("deadlock", "40P01")))
                .isInstanceOf(AbortedException.class);
        assertThat(PostgreSqlClient.outcome(new SQLException("broken", "08006")))
                .isExactlyInstanceOf(IOException.class);
        assertThatIllegalStateException()
                .isThrownBy(() -> PostgreSqlClient.outcome(new SQLException("syntax", "42601")));
    }

    @Test
    void withRedis() {
        assertThat(RedisClient.refusal(new JedisDataException("READONLY replica")))
                .hasMessage("READONLY replica");
        assertThatIllegalStateException()
                .isThrownBy(() -> RedisClient.refusal(new JedisDataException("WRONGTYPE key")));
    }

    @Test
    void withEtcd() {
        assertThatIOException().isThrownBy(() -> etcdAnswers(Status.UNAVAILABLE));
        assertThatIllegalStateException().isThrownBy(() -> etcdAnswers(Status.INVALID_ARGUMENT));
    }

    private static void etcdAnswers(Status status) throws IOException, InterruptedException {
        EtcdClient.await(CompletableFuture.failedFuture(status.asRuntimeException()));
    }
}
