package dev.anachron.export;

import dev.anachron.history.Operation;

/**
 * Formats one read or write as a line of {@link PlumeText}, in which objects and processes are
 * numbers.
 */
record PlumeLines(Ranks<String> keys, Ranks<Integer> sessions) {
    private static final int ABORTED = -1;

    String line(Operation operation, boolean aborted, boolean writes, String key, long value) {
        return (writes ? "w(" : "r(") + keys.of(key) + "," + value + ","
                + sessions.of(operation.process()) + "," + (aborted ? ABORTED : operation.id())
                + ")\n";
    }
}
