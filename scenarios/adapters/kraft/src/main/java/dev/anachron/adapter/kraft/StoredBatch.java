package dev.anachron.adapter.kraft;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Phrase;
import dev.anachron.base.Version;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.protocol.ByteBufferAccessor;

/**
 * An uncompressed batch of records in
 * <a href="https://kafka.apache.org/documentation/#recordbatch">Kafka's format</a>. That is the
 * same in all releases, unlike the names of the classes that read it.
 */
@SuppressWarnings("ArrayRecordComponent") // the bytes are never changed or compared
record StoredBatch(long baseOffset, long endOffset, int epoch, byte[] bytes) implements Described {
    private static final int LENGTH_AT = 8;
    private static final int EPOCH_AT = 12;
    private static final int ATTRIBUTES_AT = 21;
    private static final int COUNT_AT = 57;
    private static final int RECORDS_AT = 61;
    private static final int CONTROL_FLAG = 0x20;

    /** Takes the next batch out of a buffer. */
    static StoredBatch read(ByteBuffer from) {
        ByteBuffer header = from.slice();
        byte[] bytes = new byte[EPOCH_AT + header.getInt(LENGTH_AT)];
        from.get(bytes);
        long baseOffset = header.getLong(0);
        return new StoredBatch(
                baseOffset, baseOffset + header.getInt(COUNT_AT), header.getInt(EPOCH_AT), bytes);
    }

    /** The content of each record, in the order of offsets. */
    List<Described> contents() {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        int count = buffer.getInt(COUNT_AT);
        if ((buffer.getShort(ATTRIBUTES_AT) & CONTROL_FLAG) != 0) {
            return Collections.nCopies(count, new Phrase("control record"));
        }
        ByteBufferAccessor records = new ByteBufferAccessor(buffer.position(RECORDS_AT));
        List<Described> contents = new ArrayList<>();
        while (contents.size() < count) {
            records.readVarint(); // length
            records.readByte(); // attributes
            records.readVarlong(); // timestamp
            records.readVarint(); // offset
            records.readVarint(); // no key
            contents.add(ChangeSerde.INSTANCE.read(records, records.readVarint()));
            records.readVarint(); // no headers
        }
        return contents;
    }

    @Override
    public void describe(Description to) {
        to.word("batch").put("up-to", new Version(epoch, endOffset));
    }
}
