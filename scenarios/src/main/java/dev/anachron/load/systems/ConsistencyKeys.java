package dev.anachron.load.systems;

import java.util.List;

import dev.anachron.load.yaml.Key;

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
