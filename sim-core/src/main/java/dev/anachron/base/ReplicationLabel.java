package dev.anachron.base;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Words the diagram label of a message that copies log entries. A message without entries is
 * labelled as a heartbeat.
 */
public final class ReplicationLabel {
    private ReplicationLabel() {}

    /**
     * Writes the message's type and its last two entries that have a label, so that a diagram can
     * show the last and hint at more. If no entry has one, as at the start of a term, it writes the
     * previous position in the log.
     */
    public static <E> void say(
            Description to,
            String type,
            Version previous,
            List<E> entries,
            Function<E, @Nullable Described> labelOf) {
        if (entries.isEmpty()) {
            to.word("heartbeat");
            return;
        }
        List<Described> last = new ArrayList<>(2);
        for (int i = entries.size() - 1; i >= 0 && last.size() < 2; i--) {
            Described label = labelOf.apply(entries.get(i));
            if (label != null) {
                last.add(0, label);
            }
        }
        if (last.isEmpty()) {
            last.add(place -> place.word("prev").value(previous));
        }
        to.word(type).list(last);
    }
}
