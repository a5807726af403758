package dev.anachron.program.maelstrom;

import dev.anachron.base.Value;
import dev.anachron.codec.json.JsonValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Translates a scenario's keys, logs and clients into the unique names that programs see in one
 * run, and decides whether a 0 means "no value".
 */
public final class WireNames {
    /** The party that sends {@code init} to a node and receives the answer. */
    public static final String STARTER = "c0";

    /** Above the number of any name such as {@code k4}. */
    private static final long SPARE_NUMBERS = 1_000_000_000L;

    private final Map<String, Long> keys = new HashMap<>();
    private final Set<Long> numbers = new HashSet<>();
    private final Map<String, String> logs = new HashMap<>();
    private final Map<String, String> clients = new HashMap<>();
    private final Set<String> parties = new HashSet<>(Services.NAMES);

    private boolean writesZero;
    private boolean callsNilZero;

    public WireNames() {
        parties.add(STARTER);
    }

    /** Maelstrom's keys are numbers: x is 0, y 1, z 2, k4 is 3. Any other key is a text. */
    JsonValue key(String name) {
        if (!keys.containsKey(name) && !name.matches("[xyz]|k[1-9]\\d{0,8}")) {
            return JsonValue.of(name);
        }
        return JsonValue.of(keys.computeIfAbsent(name, _ -> {
            long usual = name.length() == 1
                    ? name.charAt(0) - 'x'
                    : Long.parseLong(name.substring(1)) - 1;
            return numbers.add(usual) ? usual : SPARE_NUMBERS + usual;
        }));
    }

    /** The key of a log is a text, such as "3". */
    public String log(String name) {
        String line = key(name).line();
        String wire = line.startsWith("\"") ? name : line;
        while (!logs.computeIfAbsent(wire, _ -> name).equals(name)) {
            wire += "_";
        }
        return wire;
    }

    /** The scenario's name of a log; null if no client has named it. */
    @Nullable
    String ofLog(String wire) {
        return logs.get(wire);
    }

    void writes(long value) {
        writesZero |= value == 0;
    }

    /**
     * Whether a value that was read means "no value". A program may answer 0 for that, as long as
     * no client has written 0.
     */
    boolean isNil(Value read) {
        boolean zero = !writesZero && read.equals(Value.of(0));
        callsNilZero |= zero;
        return zero || read.equals(Value.NIL);
    }

    public boolean callsNilZero() {
        return callsNilZero;
    }

    /** The name under which programs know a client: its own, unless that is taken. */
    public String client(String name) {
        return clients.computeIfAbsent(name, _ -> {
            String free = name;
            while (!parties.add(free)) {
                free += "0";
            }
            return free;
        });
    }
}
