package dev.anachron.program.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** Bytes that a program wrote, until they are taken as lines. */
final class LineBuffer {
    private byte[] bytes = new byte[1 << 12];
    private int length;

    int length() {
        return length;
    }

    void add(ByteBuffer from, int begin, int count) {
        reserve(count);
        from.get(begin, bytes, length, count);
        length += count;
    }

    /** Reads at most this many bytes, and returns their number. */
    int add(InputStream from, int atMost) throws IOException {
        reserve(atMost);
        int count = Math.max(0, from.read(bytes, length, atMost));
        length += count;
        return count;
    }

    private void reserve(int count) {
        if (length + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(length + count, 2 * bytes.length));
        }
    }

    /** Drops all but this many bytes at the end. */
    void keepLast(int count) {
        if (count < length) {
            System.arraycopy(bytes, length - count, bytes, 0, count);
            length = count;
        }
    }

    /** Takes all complete lines. An incomplete last line stays for later. */
    List<String> takeLines() {
        int end = length;
        while (end > 0 && bytes[end - 1] != '\n') {
            end--;
        }
        if (end == 0) {
            return List.of();
        }
        String text = new String(bytes, 0, end, StandardCharsets.UTF_8);
        keepLast(length - end);
        if (text.indexOf('\r') >= 0) {
            return text.lines().toList();
        }
        // A stream costs more than the few lines of a message.
        List<String> lines = new ArrayList<>();
        for (int begin = 0; begin < text.length(); ) {
            int lineBreak = text.indexOf('\n', begin);
            lines.add(text.substring(begin, lineBreak));
            begin = lineBreak + 1;
        }
        return Collections.unmodifiableList(lines);
    }

    String text() {
        return length == 0 ? "" : new String(bytes, 0, length, StandardCharsets.UTF_8);
    }
}
