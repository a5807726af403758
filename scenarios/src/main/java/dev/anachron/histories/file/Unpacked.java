package dev.anachron.histories.file;

import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;

/** Opens a file, and decompresses it if it was compressed by gzip. */
final class Unpacked {
    /** The number of characters that are examined to recognise a file. */
    private static final int HEAD = 1 << 13;

    /** More bytes than the reader of characters takes for them, with its buffers. */
    private static final int READ_AHEAD = 32 * HEAD;

    /**
     * The first two bytes of gzip. These bytes count instead of the name, since a pipe has no
     * ending.
     */
    private static final byte[] GZIP = {0x1f, (byte) 0x8b};

    private Unpacked() {}

    static InputStream of(Rereadable file) throws IOException {
        InputStream in = new BufferedInputStream(file.open(), HEAD);
        return begins(in, GZIP) ? new BufferedInputStream(new GZIPInputStream(in, HEAD), HEAD) : in;
    }

    private static boolean begins(InputStream in, byte[] signature) throws IOException {
        in.mark(signature.length);
        byte[] first = in.readNBytes(signature.length);
        in.reset();
        return Arrays.equals(first, signature);
    }

    /** The beginning of the text. The stream can be read again from the start. */
    static String beginning(InputStream in) throws IOException, MalformedException {
        // People take these two files for histories, and "save it as UTF-8" would mislead them.
        if (begins(in, "PK".getBytes(StandardCharsets.US_ASCII))) {
            throw new MalformedException(
                    "this is a zip archive, or a workbook; unpack it first (unzip), or save its table as text");
        }
        if (begins(in, "JEPSEN".getBytes(StandardCharsets.US_ASCII))) {
            throw new MalformedException(
                    "this is Jepsen's own copy of a test; check the history.edn that lies beside it");
        }
        in.mark(READ_AHEAD);
        String beginning = new Characters(in).beginning(HEAD);
        in.reset();
        return beginning;
    }
}
