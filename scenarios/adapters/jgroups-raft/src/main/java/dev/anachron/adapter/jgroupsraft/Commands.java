package dev.anachron.adapter.jgroupsraft;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.anachron.base.Described;
import dev.anachron.base.Phrase;
import dev.anachron.spi.Administer;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jgroups.protocols.raft.InternalCommand;
import org.jgroups.protocols.raft.LogEntry;
import org.jgroups.util.Util;

/** Translates between the bytes in the library's entries and the commands that checkers read. */
final class Commands {
    private static final Described UNKNOWN = new Phrase("unknown bytes");

    private final Map<ByteBuffer, Described> known = new HashMap<>();

    /** An entry in a message or on the disk. */
    record Entry(long term, Described command) {}

    /** From now on, {@link #decode} knows these bytes. */
    byte[] encode(Described command) {
        byte[] bytes = command instanceof Administer change
                ? internal(change)
                : command.text().getBytes(UTF_8);
        known.put(ByteBuffer.wrap(bytes), command);
        return bytes;
    }

    LogEntry encode(Entry entry) {
        return new LogEntry(entry.term(), encode(entry.command()))
                .internal(entry.command() instanceof Administer);
    }

    Entry decode(LogEntry entry) {
        return new Entry(entry.term(), decode(entry.command(), entry.offset(), entry.length()));
    }

    /** Damaged bytes get a description, since the library would swallow an exception. */
    Described decode(byte[] data, int offset, int length) {
        return known.getOrDefault(ByteBuffer.wrap(data, offset, length), UNKNOWN);
    }

    private static byte[] internal(Administer change) {
        InternalCommand.Type type = change instanceof Administer.AddServer
                ? InternalCommand.Type.addServer
                : InternalCommand.Type.removeServer;
        return Unchecked.call(() -> Util.streamableToByteBuffer(
                new InternalCommand(type, change.node().name())));
    }
}
