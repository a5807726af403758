package dev.anachron.codec.pack;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;

/**
 * Writes gzip files (RFC 1952). Long ones have several members, so that only a part needs to be in
 * memory.
 */
public final class Gzip {
    private static final int MEMBER = 1 << 24;
    /** The beginning of a member: gzip, deflate, no name, no time, an unknown system. */
    private static final byte[] HEADER = {0x1F, (byte) 0x8B, 8, 0, 0, 0, 0, 0, 0, (byte) 0xFF};

    private Gzip() {}

    /** Compresses a text up to its end. */
    public static void pack(InputStream in, OutputStream out) throws IOException {
        byte[] text = in.readNBytes(MEMBER);
        do {
            out.write(HEADER);
            out.write(Deflate.text(text));
            CRC32 sum = new CRC32();
            sum.update(text);
            out.write(ByteBuffer.allocate(8)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putInt((int) sum.getValue())
                    .putInt(text.length)
                    .array());
            text = in.readNBytes(MEMBER);
        } while (text.length > 0);
    }
}
