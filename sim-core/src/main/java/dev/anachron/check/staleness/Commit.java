package dev.anachron.check.staleness;

import dev.anachron.base.Command;
import dev.anachron.base.Version;

/**
 * A committed write.
 *
 * @param entry its version
 * @param atNanos when the first node applied it, or when its client got the answer
 * @param command the command
 */
public record Commit(Version entry, long atNanos, Command command) {}
