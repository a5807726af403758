package dev.anachron.real.system;

import dev.anachron.base.NodeId;
import dev.anachron.real.process.Sockets;
import dev.anachron.spi.Fact;
import dev.anachron.spi.RoleKind;
import java.io.IOException;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Reads, writes and asks for the role at one Redis server or Sentinel, through the library Jedis.
 * Before a write or strong read it checks that the server is the master, as the Sentinel client
 * specification demands.
 */
final class RedisClient implements ServerClient {
    private static final String DATA = "data:";
    private static final String CHANGES = "changes";
    private static final int ANSWERS_WITHIN_MILLIS = 20_000;
    private static final int REPLICATES_WITHIN_MILLIS = 200;
    /**
     * A script is replicated as one transaction. Its third argument, if any, is the expected text.
     */
    private static final String PUT = """
            if ARGV[3] and (redis.call('GET', KEYS[1]) or '') ~= ARGV[3] then return 0 end
            redis.call('SET', KEYS[1], ARGV[1])
            redis.call('SADD', KEYS[2], ARGV[2])
            return 1
            """;

    /**
     * The error codes with which a server refuses a valid command. Before Redis 7, a script wraps
     * them in its own error.
     */
    private static final Pattern REFUSALS =
            Pattern.compile("(^|-)(READONLY|LOADING|NOREPLICAS|MASTERDOWN|BUSY|MISCONF|OOM) ");

    private final int port;
    private final JedisClientConfig config;
    private final boolean sentinel;
    private final Map<Integer, NodeId> byPort;
    private final AtomicLong promotions;
    private final Deque<Jedis> idle = new ConcurrentLinkedDeque<>();
    /**
     * Servers do not know Sentinel's epochs, so masters are numbered as they appear; 0 for a
     * replica.
     */
    private volatile long epoch;

    RedisClient(
            int port,
            String password,
            boolean sentinel,
            Map<Integer, NodeId> byPort,
            AtomicLong promotions) {
        this.port = port;
        this.config = DefaultJedisClientConfig.builder()
                .timeoutMillis(ANSWERS_WITHIN_MILLIS)
                .password(password)
                .build();
        this.sentinel = sentinel;
        this.byPort = byPort;
        this.promotions = promotions;
    }

    @Override
    public Fact.Role role() throws IOException {
        String role = String.valueOf(call(Jedis::role).get(0));
        boolean leads = role.equals("master");
        long known = epoch;
        epoch = !leads ? 0 : known == 0 ? promotions.incrementAndGet() : known;
        return leads || sentinel
                ? new Fact.Role(role, "epoch", epoch, leads, RoleKind.OTHER)
                : new Fact.Role("replica", "epoch", epoch, false, RoleKind.REPLICA);
    }

    private void requireMaster() throws IOException {
        if (sentinel) {
            String master = call(jedis -> jedis.sentinelGetMasterAddrByName(Redis.GROUP))
                    .get(1);
            throw new RefusedException(
                    "a Sentinel has no data", byPort.get(Integer.valueOf(master)));
        }
        List<Object> role = call(Jedis::role);
        if (!role.get(0).equals("master")) {
            throw new RefusedException(
                    "the server is a replica", byPort.get(((Long) role.get(2)).intValue()));
        }
    }

    @Override
    public @Nullable String get(String key, boolean strong) throws IOException {
        if (strong || sentinel) {
            requireMaster();
        }
        return call(jedis -> jedis.get(DATA + key));
    }

    @Override
    public void put(String key, String text, String id) throws IOException {
        evaluate(key, List.of(text, id));
    }

    @Override
    public boolean compareAndPut(String key, @Nullable String expected, String text, String id)
            throws IOException {
        return evaluate(key, List.of(text, id, expected == null ? "" : expected));
    }

    private boolean evaluate(String key, List<String> arguments) throws IOException {
        requireMaster();
        return call(jedis -> jedis.eval(PUT, List.of(DATA + key, CHANGES), arguments))
                .equals(1L);
    }

    @Override
    public Set<String> changes() throws IOException {
        return call(jedis -> jedis.smembers(CHANGES));
    }

    boolean replicatesTo(int replicas) throws IOException {
        return call(jedis -> {
            jedis.incr("started");
            return jedis.waitReplicas(replicas, REPLICATES_WITHIN_MILLIS) >= replicas;
        });
    }

    /** Whether this Sentinel has found all others. */
    boolean knows(int replicas, int sentinels) throws IOException {
        return call(jedis -> jedis.sentinelReplicas(Redis.GROUP).size() == replicas
                && jedis.sentinelSentinels(Redis.GROUP).size() == sentinels);
    }

    private <T> T call(Function<Jedis, T> command) throws IOException {
        Jedis jedis = idle.poll();
        try {
            jedis = jedis == null ? new Jedis(Sockets.HOST, port, config) : jedis;
            return command.apply(jedis);
        } catch (JedisDataException e) {
            throw refusal(e);
        } catch (JedisException e) {
            disconnect(); // Sentinel closes all connections of a server whose role it changes
            throw new IOException(e.getMessage(), e);
        } finally {
            if (jedis != null && jedis.isBroken()) {
                close(jedis);
            } else if (jedis != null) {
                idle.push(jedis);
            }
        }
    }

    /**
     * Converts a refusal. Any other error is our bug and is thrown, since it may have ended a
     * script after its first write.
     */
    static RefusedException refusal(JedisDataException e) {
        String reply = String.valueOf(e.getMessage());
        if (!REFUSALS.matcher(reply).find()) {
            throw new IllegalStateException(reply, e);
        }
        return new RefusedException(reply, null);
    }

    @Override
    public void disconnect() {
        for (Jedis jedis = idle.poll(); jedis != null; jedis = idle.poll()) {
            close(jedis);
        }
    }

    private static void close(Jedis jedis) {
        try {
            jedis.close();
        } catch (JedisException e) {
            // The socket is closed even if its last bytes cannot be sent.
        }
    }
}
