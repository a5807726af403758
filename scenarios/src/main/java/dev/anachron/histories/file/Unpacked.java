package dev.anachron.histories.file;

import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** Opens a file, and decompresses it if it was compressed by gzip. */
final class Unpacked {
    /** The number of characters that are examined to recognise a file. */
    private static final int HEAD = 1 << 13;

    /** More bytes than the reader of characters takes for them, with its buffers. */
    private static final int READ_AHEAD = 32 * HEAD;

    private static final String GZIP = "\u001f\u008b";
    /** The names of other formats, by the first bytes of their files. */
    private static final Map<String, String> OTHERS = Map.of(
            "(\u00b5", "this is compressed by zstd; unpack it first (unzstd)",
            "\u00fd7", "this is compressed by xz; unpack it first (unxz)",
            "BZ", "this is compressed by bzip2; unpack it first (bunzip2)",
            "PK",
                    "this is a zip archive, or a workbook; unpack it first (unzip), or save its table as text",
            "JEPSEN",
                    "this is Jepsen's own copy of a test; check the history.edn that lies beside it");

    private Unpacked() {}

    static InputStream of(Rereadable file) throws IOException, MalformedException {
        InputStream in = new BufferedInputStream(file.open(), HEAD);
        in.mark(HEAD);
        String head = new String(in.readNBytes(HEAD), StandardCharsets.ISO_8859_1);
        in.reset();
        for (Map.Entry<String, String> other : OTHERS.entrySet()) {
            if (head.startsWith(other.getKey())) {
                in.close();
                throw new MalformedException(1, 1, other.getValue());
            }
        }
        return head.startsWith(GZIP)
                ? new BufferedInputStream(new GZIPInputStream(in, HEAD), HEAD)
                : in;
    }

    /** The beginning of the text. The stream can be read again from the start. */
    static String beginning(InputStream in) throws IOException, MalformedException {
        in.mark(READ_AHEAD);
        String beginning = new Characters(in).beginning(HEAD);
        in.reset();
        return beginning;
    }
}
