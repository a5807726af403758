/**
 * A replicated store as students build it in a first lab: a leader with WRITE_QUORUM and
 * READ_QUORUM. The store has the usual mistakes of such code, and a setting repairs each of them.
 * Read {@link dev.anachron.protocol.labstore.Repair} first.
 */
@NullMarked
package dev.anachron.protocol.labstore;

import org.jspecify.annotations.NullMarked;
