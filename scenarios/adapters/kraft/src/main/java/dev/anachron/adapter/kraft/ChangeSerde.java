package dev.anachron.adapter.kraft;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.host.Registers.Change;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.server.common.serialization.RecordSerde;
import org.jspecify.annotations.Nullable;

/**
 * Converts a client's command to and from a record of KRaft's log: client, serial, function,
 * expected value, new value and key, separated by spaces.
 */
enum ChangeSerde implements RecordSerde<Change> {
    INSTANCE;

    private static final String NIL = "nil";

    static boolean canWrite(Command command) {
        return numbers(command) != null;
    }

    /**
     * The expected and the new value; null for an unsupported command. There are always two, so
     * that the key comes last and may have spaces.
     */
    private static @Nullable String numbers(Command command) {
        if (command instanceof Command.Read) {
            return numbers(Value.NIL, Value.NIL);
        } else if (command instanceof Command.Write write && !write.fenced()) {
            return numbers(Value.NIL, write.value());
        }
        return command instanceof Command.CompareAndSet cas
                ? numbers(cas.expected(), cas.value())
                : null;
    }

    private static @Nullable String numbers(Value expected, Value value) {
        String first = number(expected);
        String second = number(value);
        return first == null || second == null ? null : first + " " + second;
    }

    private static @Nullable String number(Value value) {
        if (value instanceof Value.Int known) {
            return Long.toString(known.number());
        }
        return value.equals(Value.NIL) ? NIL : null;
    }

    private static Value value(String number) {
        return number.equals(NIL) ? Value.NIL : Value.of(Long.parseLong(number));
    }

    private static byte[] bytes(Change change) {
        Command command = change.command();
        return (change.client().name() + " " + change.serial() + " " + command.function() + " "
                        + numbers(command) + " " + command.key())
                .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public int recordSize(Change change, ObjectSerializationCache cache) {
        return bytes(change).length;
    }

    @Override
    public void write(Change change, ObjectSerializationCache cache, Writable to) {
        to.writeByteArray(bytes(change));
    }

    @Override
    public Change read(Readable from, int size) {
        String[] words = new String(from.readArray(size), StandardCharsets.UTF_8).split(" ", 6);
        String key = words[5];
        Command command = switch (words[2]) {
            case "read" -> new Command.Read(key);
            case "write" -> new Command.Write(key, value(words[4]));
            default -> new Command.CompareAndSet(key, value(words[3]), value(words[4]));
        };
        return new Change(new NodeId(words[0]), Long.parseLong(words[1]), command);
    }
}
