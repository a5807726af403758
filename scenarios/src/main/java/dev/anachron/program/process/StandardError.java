package dev.anachron.program.process;

import dev.anachron.program.facts.FactLine;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the standard error of a process. It goes to a file, so that the process never waits for a
 * reader.
 */
final class StandardError implements AutoCloseable {
    private static final int BYTES_AT_ONCE = 1 << 20;

    /** Go, Node.js and Java print the reason of a crash before its stack trace. */
    private static final int LAST_LINES = 40;

    private static final int LAST_CHARACTERS = 4096;

    private final RandomAccessFile file;
    private final @Nullable Mailbox mailbox;
    private final LineBuffer unread = new LineBuffer();
    private final Deque<String> last = new ArrayDeque<>();
    private long position;

    StandardError(Path file, @Nullable Mailbox mailbox) throws IOException {
        this.file = new RandomAccessFile(file.toFile(), "r");
        this.mailbox = mailbox;
    }

    long fileBytes() {
        try {
            return file.length();
        } catch (IOException e) {
            return position; // the process was ended meanwhile
        }
    }

    /**
     * The complete lines since the last call. If the program floods, only the last lines are
     * returned.
     */
    List<String> newLines() {
        readFile();
        if (mailbox != null) {
            mailbox.moveErrors(unread);
        }
        unread.keepLast(BYTES_AT_ONCE);
        List<String> lines = unread.takeLines();
        for (String line : lines) {
            if (FactLine.is(line)) {
                continue;
            }
            if (last.size() == LAST_LINES) {
                last.remove();
            }
            last.add(line);
        }
        return lines;
    }

    private void readFile() {
        long end = fileBytes();
        long begin = Math.max(position, end - BYTES_AT_ONCE);
        position = end;
        if (begin >= end) {
            return;
        }
        byte[] fresh = new byte[(int) (end - begin)];
        try {
            file.seek(begin);
            file.readFully(fresh);
            unread.add(ByteBuffer.wrap(fresh), 0, fresh.length);
        } catch (IOException e) {
            // The program has cut the file short.
        }
    }

    /** The end of an error message that quotes the last lines; empty if there are none. */
    String lastWords() {
        newLines();
        StringBuilder text = new StringBuilder();
        last.forEach(line -> text.append(line).append('\n'));
        text.append(unread.text());
        List<String> lines = text.substring(Math.max(0, text.length() - LAST_CHARACTERS))
                .lines()
                .toList();
        List<String> shown = lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
        return shown.isEmpty()
                ? ""
                : "; its standard error ended with\n  " + String.join("\n  ", shown);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    void forget() {
        last.clear();
        unread.keepLast(0);
    }
}
