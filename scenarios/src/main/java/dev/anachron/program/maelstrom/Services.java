package dev.anachron.program.maelstrom;

import dev.anachron.base.RandomStream;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.codec.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers nodes' requests to Maelstrom's services (its services.md): three key-value stores and a
 * timestamp source. Faults do not reach them.
 */
public final class Services {
    public static final List<String> NAMES = List.of("lin-kv", "seq-kv", "lww-kv", "lin-tso");

    /** The number of latest states of {@code seq-kv} that can still be read. */
    private static final int PAST_STATES = 32;

    /** The number of replicas of {@code lww-kv}. */
    private static final int REPLICAS = 2;

    private final Map<String, String> linearizable = new HashMap<>();
    private final Sequential sequential = new Sequential();
    private final Eventual eventual = new Eventual();
    private long timestamp;

    /** The body of the answer to a request. */
    public JsonObject answer(String service, String node, RawObject request, RandomStream random) {
        return switch (service) {
            case "lin-kv" -> execute(linearizable, request);
            case "seq-kv" -> sequential.answer(node, request, random);
            case "lww-kv" -> eventual.answer(request, random);
            default -> MaelstromWorkload.body("ts_ok").put("ts", timestamp++);
        };
    }

    private static JsonObject execute(Map<String, String> store, RawObject request) {
        String key = key(request);
        String held = store.get(key);
        String type = String.valueOf(request.text("type"));
        return switch (type) {
            case "read" ->
                held == null
                        ? noKey()
                        : MaelstromWorkload.body("read_ok").set("value", JsonValue.raw(held));
            case "write" -> {
                store.put(key, String.valueOf(request.raw("value")));
                yield MaelstromWorkload.body("write_ok");
            }
            case "cas" -> compareAndSet(store, key, held, request);
            default -> error(10, "unknown request");
        };
    }

    private static JsonObject compareAndSet(
            Map<String, String> store, String key, @Nullable String held, RawObject request) {
        if (held == null && !"true".equals(request.raw("create_if_not_exists"))) {
            return noKey();
        }
        // Maelstrom compares values, so spaces and the order of fields do not count (service.clj).
        String from = String.valueOf(request.raw("from"));
        if (held != null
                && !held.equals(from)
                && !RawObject.canonical(held).equals(RawObject.canonical(from))) {
            return error(22, "the value is another one");
        }
        store.put(key, String.valueOf(request.raw("to")));
        return MaelstromWorkload.body("cas_ok");
    }

    /** Equal values give equal texts. */
    private static String key(RawObject request) {
        return RawObject.canonical(String.valueOf(request.raw("key")));
    }

    private static JsonObject noKey() {
        return error(20, "key does not exist");
    }

    private static JsonObject error(int code, String text) {
        return MaelstromWorkload.body("error").put("code", code).put("text", text);
    }

    /** A store in which each node sees the changes in the same order, but possibly late. */
    private static final class Sequential {
        private final List<Map<String, String>> states = new ArrayList<>(List.of(Map.of()));
        private long droppedStates;
        /** The number of the state that each node saw last. */
        private final Map<String, Long> seen = new HashMap<>();

        JsonObject answer(String node, RawObject request, RandomStream random) {
            long newest = droppedStates + states.size() - 1;
            long oldest = Math.max(droppedStates, seen.getOrDefault(node, 0L));
            long chosen = oldest + random.nextLong(newest - oldest + 1);
            Map<String, String> past = states.get((int) (chosen - droppedStates));
            Map<String, String> after = new HashMap<>(past);
            JsonObject answer = execute(after, request);
            if (after.equals(past)) {
                seen.put(node, chosen);
                return answer;
            }
            Map<String, String> next = new HashMap<>(states.getLast());
            JsonObject redone = execute(next, request); // changes always apply to the newest state
            states.add(next);
            seen.put(node, newest + 1);
            if (states.size() > PAST_STATES) {
                states.removeFirst();
                droppedStates++;
            }
            return redone;
        }
    }

    /**
     * A store whose replicas answer independently. Of two values, the one with the later time
     * remains.
     */
    private static final class Eventual {
        private record Stamped(long time, String value) {}

        private static final class Replica {
            final Map<String, Stamped> held = new HashMap<>();
            long clock;
        }

        private final List<Replica> replicas =
                Stream.generate(Replica::new).limit(REPLICAS).toList();

        JsonObject answer(RawObject request, RandomStream random) {
            merge(randomReplica(random), randomReplica(random));
            Replica replica = randomReplica(random);
            Map<String, String> store = new HashMap<>();
            String key = key(request);
            Stamped before = replica.held.get(key);
            if (before != null) {
                store.put(key, before.value);
            }
            JsonObject answer = execute(store, request);
            @Nullable String after = store.get(key);
            if (after != null && !"read".equals(request.text("type"))) {
                replica.held.put(key, new Stamped(replica.clock++, after));
            }
            return answer;
        }

        private Replica randomReplica(RandomStream random) {
            return replicas.get((int) random.nextLong(REPLICAS));
        }

        private static void merge(Replica from, Replica into) {
            into.clock = Math.max(into.clock, from.clock);
            from.held.forEach((key, value) -> into.held.merge(
                    key, value, (mine, other) -> other.time > mine.time ? other : mine));
        }
    }
}
