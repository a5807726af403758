package dev.anachron.check;

import dev.anachron.base.Command;
import dev.anachron.base.Version;
import dev.anachron.history.Operation;

import org.jspecify.annotations.Nullable;

/**
 * A write, or another entry of a log, that an answer or a node lacks.
 *
 * @param command null for an entry that no client asked for, or whose content is not known
 * @param operation null unless a client was told that it had been done
 */
public record Change(
        Version version,
        @Nullable Command command,
        @Nullable Operation operation) {
    public static Change of(Operation acknowledged) {
        return new Change(acknowledged.version(), acknowledged.command(), acknowledged);
    }
}
