package dev.anachron.program;

import dev.anachron.codec.json.JsonValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the programs of one run call the scenario's objects and clients. No two get the same name. */
final class WireNames {
    /** The party that sends {@code init} to a node and receives the answer. */
    static final String STARTER = "c0";

    /** Above the number of any name such as {@code k4}. */
    private static final long SPARE_NUMBERS = 1_000_000_000L;

    private final Map<String, Long> keys = new HashMap<>();
    private final Set<Long> numbers = new HashSet<>();
    private final Map<String, String> logs = new HashMap<>();
    private final Map<String, String> clients = new HashMap<>();
    private final Set<String> parties = new HashSet<>(Services.NAMES);

    WireNames() {
        parties.add(STARTER);
    }

    /** Maelstrom's keys are numbers: x is 0, y 1, z 2, k4 is 3. Any other key is a text. */
    JsonValue key(String name) {
        if (!name.matches("[xyz]|k[1-9]\\d{0,8}")) {
            return JsonValue.of(name);
        }
        return JsonValue.of(keys.computeIfAbsent(name, unused -> {
            long usual = name.length() == 1
                    ? name.charAt(0) - 'x'
                    : Long.parseLong(name.substring(1)) - 1;
            return numbers.add(usual) ? usual : SPARE_NUMBERS + usual;
        }));
    }

    /** The key of a log is a text, such as "3". */
    String log(String name) {
        String line = key(name).line();
        String wire = line.startsWith("\"") ? name : line;
        while (!logs.computeIfAbsent(wire, unused -> name).equals(name)) {
            wire += "_";
        }
        return wire;
    }

    /** The scenario's name of a log; null if no client has named it. */
    @Nullable
    String ofLog(String wire) {
        return logs.get(wire);
    }

    /** Its own name, unless that is taken. */
    String client(String name) {
        return clients.computeIfAbsent(name, unused -> {
            String free = name;
            while (!parties.add(free)) {
                free += "0";
            }
            return free;
        });
    }
}
