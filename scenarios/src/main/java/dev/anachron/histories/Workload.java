package dev.anachron.histories;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The workloads of histories with transactions. */
public enum Workload {
    LIST_APPEND("list-append", "transactions that append to lists"),
    REGISTERS("rw-register", "transactions on registers"),
    BANK("bank", "transfers between accounts"),
    MONOTONIC("monotonic", "increments of registers that only grow"),
    DIRTY_READS("dirty-reads", "writes of the same value to several rows"),
    /** Jepsen's test of G2, Adya's cycles of transactions that looked for each other's rows. */
    PAIRS("g2", "inserts of one row of a pair");

    private final String text;
    private final String title;

    Workload(String text, String title) {
        this.text = text;
        this.title = title;
    }

    /** The name for the command line. */
    public String text() {
        return text;
    }

    /** The description for messages. */
    public String title() {
        return title;
    }

    /** What the processes of this workload do; nothing if each transaction says that itself. */
    public List<String> functions() {
        return switch (this) {
            case LIST_APPEND, REGISTERS -> List.of();
            case BANK -> List.of("read", "transfer");
            case MONOTONIC -> List.of("read", "inc", "increment");
            case DIRTY_READS -> List.of("read", "write");
            case PAIRS -> List.of("insert");
        };
    }

    /** The workload with this name; null for none. */
    public static @Nullable Workload of(String name) {
        return Stream.of(values())
                .filter(workload -> workload.text.equals(name))
                .findFirst()
                .orElse(null);
    }

    /** The names for the command line. */
    public static List<String> names() {
        return Stream.of(values()).map(Workload::text).toList();
    }
}
