package dev.anachron;

import java.util.List;
import java.util.stream.IntStream;

/** Selects the cases of a long test. {@code .ci/run} names one of sixteen shards with {@code -Danachron.shard}. */
public final class Rotation {
    private static final int SHARDS = 16;
    private static final String SHARD = System.getProperty("anachron.shard", "all");

    private Rotation() {}

    /** Whether this build runs only one shard. */
    public static boolean isActive() {
        return !SHARD.equals("all");
    }

    /** Those of {@code -Danachron.only=chaos,pbs}, otherwise those of the shard, otherwise all. */
    public static List<String> of(List<String> cases) {
        String only = System.getProperty("anachron.only", "");
        if (!only.isEmpty()) {
            return List.of(only.split(",", -1));
        }
        return isActive() ? shard(cases, Integer.parseInt(SHARD)) : cases;
    }

    private static List<String> shard(List<String> cases, int number) {
        return IntStream.range(0, cases.size())
                .filter(index -> index % SHARDS + 1 == number)
                .mapToObj(cases::get)
                .toList();
    }
}
