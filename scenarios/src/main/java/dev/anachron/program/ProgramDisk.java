package dev.anachron.program;

import dev.anachron.base.Description;
import dev.anachron.base.Digits;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.codec.json.JsonValue;
import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.program.maelstrom.MaelstromWorkload;
import dev.anachron.program.maelstrom.ProgramMessage;
import dev.anachron.program.maelstrom.RawObject;
import dev.anachron.spi.Durable;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's simulated disk, which its program uses by messages. It maps texts to JSON values, and
 * each save is one record.
 */
final class ProgramDisk {
    /** The receiver of those messages. */
    static final String NAME = "disk";

    private final SortedMap<String, String> values = new TreeMap<>();
    private final long limitBytes;
    private long bytes;

    /** Changed values; {@code null} deletes a key. */
    private record Save(RawObject values) implements Durable {
        @Override
        public void describe(Description to) {
            values.values().forEach(to::put);
        }
    }

    ProgramDisk(NodeContext context) {
        this.limitBytes = context.settings().has(ProgramProtocol.DISK_LIMIT)
                ? context.settings().size(ProgramProtocol.DISK_LIMIT)
                : Long.MAX_VALUE;
        for (Durable record : context.saved()) {
            if (record instanceof Save save) {
                apply(save);
            }
        }
    }

    /** Executes a request. Returns the answer, or null for a save without a {@code msg_id}. */
    @Nullable
    JsonObject serve(ProgramMessage request, Outbox out) {
        String id = request.body().raw("msg_id");
        JsonObject answer = MaelstromWorkload.body(request.type() + "_ok");
        if (id != null) {
            answer.set("in_reply_to", JsonValue.raw(id));
        }
        if (request.type().equals("load")) {
            return answer.set("values", new RawObject(new TreeMap<>(values)));
        } else if (!request.type().equals("save")) {
            throw new MisbehavedProgramException("the program sends '" + request.type()
                    + "' to its disk; expected 'save' or 'load'");
        }
        try {
            Save save = new Save(
                    RawObject.of(Objects.requireNonNullElse(request.body().raw("values"), "")));
            apply(save);
            out.save(save);
        } catch (RawObject.MalformedException e) {
            throw new MisbehavedProgramException(
                    "the program sends 'save' without an object in 'values'; expected for example {\"term\": 3}");
        }
        checkLimit(() -> 0);
        return id == null ? null : answer;
    }

    private void apply(Save save) {
        save.values().values().forEach((key, value) -> {
            bytes -= size(key, values.remove(key));
            if (!value.equals("null")) {
                values.put(key, value);
                bytes += size(key, value);
            }
        });
    }

    private static int size(String key, @Nullable String value) {
        return value == null ? 0 : key.length() + value.length();
    }

    /** Fails if the values and the node's files together exceed the limit. */
    void checkLimit(LongSupplier fileBytes) {
        if (limitBytes != Long.MAX_VALUE && bytes + fileBytes.getAsLong() > limitBytes) {
            throw new MisbehavedProgramException(
                    "the program keeps more on its disk than the limit of "
                            + Digits.grouped(limitBytes) + " bytes");
        }
    }
}
