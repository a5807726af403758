package dev.anachron.histories.file;

import dev.anachron.text.Encoding;
import dev.anachron.text.MalformedException;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** Opens a file, and decompresses it if it was compressed by gzip. */
final class Unpacked {
    /** The number of bytes that are examined to recognise a file. */
    private static final int HEAD = 1 << 13;

    private static final int GZIP = 0x1f8b;
    /** The names of other formats, by the first bytes of their files. */
    private static final Map<Integer, String> OTHERS = Map.of(
            0x28b5, "this is compressed by zstd; unpack it first (unzstd)",
            0xfd37, "this is compressed by xz; unpack it first (unxz)",
            0x425a, "this is compressed by bzip2; unpack it first (bunzip2)",
            0x504b,
                    "this is a zip archive, or a workbook; unpack it first (unzip), or save its table as text");

    private Unpacked() {}

    static InputStream of(Rereadable file) throws IOException, MalformedException {
        InputStream in = new BufferedInputStream(file.open(), HEAD);
        byte[] head = head(in);
        int first = head.length < 2 ? 0 : (head[0] & 0xff) << 8 | (head[1] & 0xff);
        if (OTHERS.containsKey(first)) {
            in.close();
            throw new MalformedException(1, 1, String.valueOf(OTHERS.get(first)));
        }
        return first == GZIP ? new BufferedInputStream(new GZIPInputStream(in, HEAD), HEAD) : in;
    }

    /** The beginning of the text. The stream can be read again from the start. */
    static String beginning(InputStream in) throws IOException {
        byte[] head = head(in);
        return new String(head, Encoding.of(head).charset());
    }

    private static byte[] head(InputStream in) throws IOException {
        in.mark(HEAD);
        byte[] head = in.readNBytes(HEAD);
        in.reset();
        return head;
    }
}
