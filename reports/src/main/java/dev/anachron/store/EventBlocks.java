package dev.anachron.store;

import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceSink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Writes a series of events to a file in blocks ({@link Layout}), and reads them back. Series can
 * share a file, so each keeps its blocks' offsets.
 */
final class EventBlocks implements TraceSink, Iterable<TraceEvent> {
    private final FileChannel file;
    private final Words words;
    private final int blockSize;
    /** Null when all events are written, since it takes more memory than a block. */
    private @Nullable Encoder encoder;

    private long[] blockOffsets = new long[8];
    private int blockCount;
    private long size;
    private long endNanos;

    EventBlocks(FileChannel file, Words words, int blockSize) {
        this.file = file;
        this.words = words;
        this.blockSize = blockSize;
        this.encoder = new Encoder(new Bytes(words, 2 * blockSize));
        this.encoder.out.length = Integer.BYTES;
    }

    @Override
    public void take(TraceEvent event) {
        Encoder active = encoder;
        if (active == null) {
            throw new IllegalStateException("this series of events has ended");
        }
        active.take(event);
        size++;
        endNanos = event.atNanos();
        if (active.out.length >= blockSize) {
            write(active.out);
        }
    }

    /** Writes the events that are still in memory. */
    void flush() {
        if (encoder != null && encoder.out.length > Integer.BYTES) {
            write(encoder.out);
        }
    }

    /** Writes the rest; there will be no more events. */
    void end() {
        flush();
        encoder = null;
    }

    private void write(Bytes bytes) {
        if (blockCount == blockOffsets.length) {
            blockOffsets = Arrays.copyOf(blockOffsets, 2 * blockCount);
        }
        ByteBuffer block = ByteBuffer.wrap(bytes.array, 0, bytes.length);
        block.putInt(0, bytes.length - Integer.BYTES);
        try {
            blockOffsets[blockCount] = file.position();
            blockCount++;
            while (block.hasRemaining()) {
                file.write(block);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        bytes.length = Integer.BYTES;
    }

    long size() {
        return size;
    }

    /** The time of the last event; 0 if there is none. */
    long endNanos() {
        return endNanos;
    }

    @Override
    public Iterator<TraceEvent> iterator() {
        return new Reading();
    }

    private final class Reading implements Iterator<TraceEvent> {
        private final Cursor in = new Cursor(words);
        private final Decoder decoder = new Decoder(in);
        private byte[] block = new byte[2 * blockSize];
        private int next;
        private long remaining = size;

        @Override
        public boolean hasNext() {
            return remaining > 0;
        }

        @Override
        public TraceEvent next() {
            if (remaining == 0) {
                throw new NoSuchElementException();
            }
            remaining--;
            if (in.at == in.end) {
                long offset = blockOffsets[next];
                next++;
                int length = ByteBuffer.wrap(read(offset, Integer.BYTES)).getInt();
                in.over(read(offset + Integer.BYTES, length), length);
            }
            return decoder.next();
        }

        private byte[] read(long offset, int length) {
            if (block.length < length) {
                block = new byte[length];
            }
            ByteBuffer into = ByteBuffer.wrap(block, 0, length);
            try {
                while (into.hasRemaining()) {
                    int got = file.read(into, offset + into.position());
                    if (got < 0) {
                        throw new IOException("the file of the trace ends too early");
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return block;
        }
    }
}
