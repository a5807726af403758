/**
 * Reads histories that Anachron or other tools recorded: Jepsen's EDN and its older log lines,
 * Porcupine's key-value text, and {@code history.jsonl}. Errors are reported with their places.
 *
 * <p>If a history omits when operations began, {@code linearizable} is reported as undecided.
 * Rejected: assuming that they ran one after another, since a read that overlapped a write could
 * then look stale.
 */
@NullMarked
package dev.anachron.histories;

import org.jspecify.annotations.NullMarked;
