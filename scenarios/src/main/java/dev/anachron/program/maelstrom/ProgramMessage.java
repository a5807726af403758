package dev.anachron.program.maelstrom;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.spi.Message;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message as a program wrote it.
 *
 * @param type the type in its body, which faults and reports use
 * @param source the sender that it names; null for the node itself
 * @param body the other fields
 * @param clock the sender's vector clock; empty if the run keeps none
 */
public record ProgramMessage(
        String type, @Nullable String source, RawObject body, Map<NodeId, Long> clock)
        implements Message {
    public ProgramMessage(String type, @Nullable String source, RawObject body) {
        this(type, source, body, Map.of());
    }

    @Override
    public void describe(Description to) {
        to.word(type);
        for (Map.Entry<String, String> entry : body.values().entrySet()) {
            if (!entry.getKey().equals("type")) {
                to.put(entry.getKey(), entry.getValue());
            }
        }
        if (source != null) {
            to.word("of").value(source);
        }
    }
}
