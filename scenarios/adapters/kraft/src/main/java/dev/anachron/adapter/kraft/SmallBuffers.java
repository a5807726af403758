package dev.anachron.adapter.kraft;

import java.nio.ByteBuffer;
import org.apache.kafka.raft.internals.BatchMemoryPool;

/**
 * KRaft asks for 8 MB per batch, which would cost more than the rest of a run. A batch outgrows a
 * small buffer by itself.
 */
final class SmallBuffers extends BatchMemoryPool {
    private static final int BYTES = 1024;

    SmallBuffers() {
        super(0, BYTES);
    }

    @Override
    public ByteBuffer tryAllocate(int size) {
        return ByteBuffer.allocate(BYTES);
    }

    @Override
    public void release(ByteBuffer buffer) {}
}
