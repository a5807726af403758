package dev.anachron.histories;

import dev.anachron.base.NodeId;
import dev.anachron.observation.FaultReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * What a file records about its transactions beyond the needs of checkers: times, nodes and faults.
 */
public interface TransactionRecords {
    /** Whether the file's times can be used. Otherwise its events are a millisecond apart. */
    boolean timed();

    List<FaultReport> faults();

    /**
     * The file's words for a transaction that is no list of reads and writes, such as a transfer.
     */
    default Optional<String> words(int transaction) {
        return Optional.empty();
    }

    /** The file's times of the transactions whose {@link #call} has others, by their numbers. */
    default Map<Integer, RecordedTimes> moved() {
        return Map.of();
    }

    /** Null for a transaction that the file does not have. */
    @Nullable
    Call call(int transaction);

    /** @param line the line that shows what the transaction read */
    record Call(
            long invokedNanos, long returnedNanos, @Nullable NodeId node, int line) {}

    /** For a file without faults. */
    record Listed(boolean timed, IntFunction<Call> calls) implements TransactionRecords {
        @Override
        public List<FaultReport> faults() {
            return List.of();
        }

        @Override
        public Call call(int transaction) {
            return calls.apply(transaction);
        }
    }
}
