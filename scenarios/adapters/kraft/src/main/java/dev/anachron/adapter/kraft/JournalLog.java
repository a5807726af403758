package dev.anachron.adapter.kraft;

import dev.anachron.base.Described;
import dev.anachron.host.Journal;
import dev.anachron.host.LogWatcher;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/**
 * KRaft's log on the node's journal, with the checks of Kafka's own log. It has no snapshots. The
 * record at offset 0 is Anachron's entry 1, so an end offset is the index of the last entry.
 */
abstract class JournalLog {
    private static final TopicPartition PARTITION = new TopicPartition("__cluster_metadata", 0);

    private final Journal journal;
    private final LogWatcher watcher;
    private final List<StoredBatch> batches = new ArrayList<>();

    /**
     * Later batches are not yet in the journal, where a flush of the election state would save
     * them, too.
     */
    private int flushedBatches;

    private long highWatermark;

    private record Truncation(long endOffset) {}

    JournalLog(Journal journal, LogWatcher watcher) {
        this.journal = journal;
        this.watcher = watcher;
    }

    final void recover() {
        for (Object record : journal.recovered()) {
            if (record instanceof StoredBatch batch) {
                batches.add(batch);
            } else if (record instanceof Truncation truncation) {
                from(truncation.endOffset()).clear();
            }
        }
        flushedBatches = batches.size();
        long index = 0;
        for (StoredBatch batch : batches) {
            for (Described content : batch.contents()) {
                watcher.found(++index, batch.epoch(), content);
            }
        }
        watcher.recovered(0);
    }

    /** The batch with this offset, and all later ones. */
    private List<StoredBatch> from(long offset) {
        int first = batches.size();
        while (first > 0 && batches.get(first - 1).endOffset() > offset) {
            first--;
        }
        return batches.subList(first, batches.size());
    }

    /** Like Kafka's log, it ignores batches of a later epoch than the replica's (KAFKA-18723). */
    final LogAppendInfo append(ByteBuffer records, int epoch) {
        long firstOffset = end();
        while (records.hasRemaining()) {
            StoredBatch batch = StoredBatch.read(records);
            if (batch.epoch() > epoch) {
                break;
            } else if (batch.baseOffset() != end()) {
                throw new IllegalStateException("a batch begins at " + batch.baseOffset()
                        + ", but the log ends at " + end());
            }
            batches.add(batch);
            long index = batch.baseOffset();
            for (Described content : batch.contents()) {
                watcher.appended(++index, batch.epoch(), content);
            }
        }
        if (end() == firstOffset) {
            throw new CorruptRecordException("no batch was appended");
        }
        return new LogAppendInfo(firstOffset, end() - 1);
    }

    /** Whole batches from this offset on; the first one even if it is too long. */
    final ByteBuffer bytes(long offset, Isolation isolation, int maxBytes) {
        long limit = isolation == Isolation.COMMITTED ? highWatermark : end();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (StoredBatch batch : from(offset)) {
            if (batch.endOffset() > limit
                    || (bytes.size() > 0 && bytes.size() + batch.bytes().length > maxBytes)) {
                break;
            }
            bytes.writeBytes(batch.bytes());
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    /**
     * A truncation is saved at once, since the checkers take a recovered log for a prefix of the
     * last one.
     */
    public final void truncateTo(long offset) {
        if (offset < highWatermark) {
            throw new IllegalArgumentException("the log is truncated to " + offset
                    + ", below the high watermark " + highWatermark);
        } else if (offset >= end()) {
            return;
        }
        from(offset).clear();
        watcher.truncated(end() + 1);
        if (flushedBatches > batches.size()) {
            flushedBatches = batches.size();
            journal.write(new Truncation(end()));
            journal.flush();
        }
    }

    public final void flush(boolean forceActiveSegment) {
        batches.subList(flushedBatches, batches.size()).forEach(journal::write);
        flushedBatches = batches.size();
        journal.flush();
    }

    public final OffsetAndEpoch endOffsetForEpoch(int epoch) {
        for (int i = batches.size() - 1; i >= 0; i--) {
            StoredBatch batch = batches.get(i);
            if (batch.epoch() <= epoch) {
                return new OffsetAndEpoch(batch.endOffset(), batch.epoch());
            }
        }
        return new OffsetAndEpoch(0, batches.isEmpty() ? 0 : epoch);
    }

    public final int lastFetchedEpoch() {
        return batches.isEmpty() ? 0 : batches.get(batches.size() - 1).epoch();
    }

    private long end() {
        return batches.isEmpty() ? 0 : batches.get(batches.size() - 1).endOffset();
    }

    public final LogOffsetMetadata endOffset() {
        return new LogOffsetMetadata(end());
    }

    public final long startOffset() {
        return 0;
    }

    public final LogOffsetMetadata highWatermark() {
        return new LogOffsetMetadata(highWatermark);
    }

    public final void updateHighWatermark(LogOffsetMetadata to) {
        highWatermark = to.offset();
    }

    /**
     * The leader appends its first batch before it handles another message, and that batch begins
     * the epoch.
     */
    public final void initializeLeaderEpoch(int epoch) {}

    public final TopicPartition topicPartition() {
        return PARTITION;
    }

    public final Uuid topicId() {
        return Uuid.METADATA_TOPIC_ID;
    }

    public final boolean maybeClean() {
        return false;
    }

    public final boolean truncateToLatestSnapshot() {
        return false;
    }

    public final boolean deleteBeforeSnapshot(OffsetAndEpoch id) {
        return false;
    }

    public final Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch id) {
        return Optional.empty();
    }

    public final Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch id) {
        return Optional.empty();
    }

    public final Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch id) {
        return Optional.empty();
    }

    public final Optional<RawSnapshotReader> latestSnapshot() {
        return Optional.empty();
    }

    public final Optional<OffsetAndEpoch> latestSnapshotId() {
        return Optional.empty();
    }

    public final Optional<OffsetAndEpoch> earliestSnapshotId() {
        return Optional.empty();
    }

    public final void onSnapshotFrozen(OffsetAndEpoch id) {}
}
