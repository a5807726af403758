package dev.anachron.load.systems;

import dev.anachron.load.yaml.Key;

import java.util.List;

/** The keys of {@code consistency:}, whose values a system translates before they are read. */
public final class ConsistencyKeys {
    public static final String KEY = "consistency";
    public static final String READS = "reads";
    public static final String WRITES = "writes";
    public static final List<Key> DECLARED =
            List.of(new Key(READS, "The level of reads."), new Key(WRITES, "The level of writes."));
    public static final List<String> KEYS = Key.names(DECLARED);

    private ConsistencyKeys() {}
}
