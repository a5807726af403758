package dev.anachron.histories.event;

import dev.anachron.histories.edn.Edn;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Separates clients from the other processes of a history. Jepsen's clients have numbers, and its
 * nemesis has a keyword. In histories from other tools, clients may have names. There, every
 * process that begins an operation is a client.
 */
public final class Processes {
    /** The first number for clients that have names, or numbers that are too large. */
    private static final int FIRST_ASSIGNED = 1 << 30;

    private final Map<String, Client> named = new HashMap<>();
    /** One object for each client, since a history has few of them. */
    private final Map<Integer, Client> numbered = new HashMap<>();

    /**
     * A client, which has one operation at a time.
     *
     * @param number the client's unique number
     * @param name the client's name in the history
     */
    public record Client(int number, String name) {
        /** The name in reports. */
        public String text() {
            return number < FIRST_ASSIGNED ? "p" + name : name;
        }

        /** The message about an end without an open operation. */
        public String endsNothing(Event end) {
            return "process " + name + " ends with " + end.typeKeyword()
                    + " what it did not begin; expected its :invoke before";
        }

        /** The message about an end whose function is not the one that began in this line. */
        public String endsAnother(String ended, String invoked, int line) {
            return "process " + name + " ends a :" + ended + ", but began a :" + invoked
                    + " in line " + line;
        }
    }

    /** Whether an event belongs to a client, as one without a process does. */
    public boolean isOfClient(Event event) {
        Edn process = event.process();
        return process == null || client(process, event.typeKeyword()) != null;
    }

    /** The client of an event; null if the process is not a client. */
    public @Nullable Client client(Edn process, String type) {
        if (process instanceof Edn.Num number
                && number.number() >= 0
                && number.number() < FIRST_ASSIGNED) {
            return client((int) number.number());
        }
        String name = process.name();
        if (name.matches("0|[1-9]\\d{0,8}")) {
            return client(Integer.parseInt(name));
        }
        if (name.startsWith("nemesis")) {
            return null;
        }
        Client known = named.get(name);
        if (known == null && !type.equals(":info")) {
            known = new Client(FIRST_ASSIGNED + named.size(), name);
            named.put(name, known);
        }
        return known;
    }

    private Client client(int number) {
        return numbered.computeIfAbsent(number, key -> new Client(key, Integer.toString(key)));
    }
}
