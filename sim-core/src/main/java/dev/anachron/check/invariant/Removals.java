package dev.anachron.check.invariant;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.lost.SetItems;
import dev.anachron.check.order.version.WriteOrder.Write;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The removals from sets so far. They tell {@link VersionRemains} which changes need no copy,
 * because their item is rightly gone.
 */
final class Removals {
    private final Map<Command, Write> latest = new LinkedHashMap<>();

    /** Takes the next write of the trace. */
    void add(Write write) {
        if (write.command() instanceof Command.Remove) {
            latest.put(write.command(), write);
        }
    }

    /**
     * Whether a change is an insertion that a later removal has replaced, or a removal whose item
     * no copy has.
     *
     * @param copies the values of the set that nodes hold now
     */
    boolean needsNoCopy(Write change, Stream<Value> copies) {
        return switch (change.command()) {
            case Command.Insert insert -> {
                Write removal = latest.get(new Command.Remove(insert.key(), insert.item()));
                yield removal != null && removal.beganNanos() > change.beganNanos();
            }
            case Command.Remove remove -> copies.noneMatch(set -> SetItems.has(set, remove.item()));
            default -> false;
        };
    }
}
