/**
 * A reader takes over a run: the actions that are possible at a moment, the verdicts until then,
 * and "Break it" exercises.
 *
 * <p>An action names a message by its link and type, since message numbers change with every
 * setting. The end of a fault is part of the fault's own line, since a separate line could refer to
 * a fault that {@code shrink} has removed.
 *
 * <p>Verdicts and offered actions come from a run that ends at the pause. Those of the whole run
 * could reveal later events.
 *
 * <p>A reader can pause a run and act, for example crash a node. Each action adds a line to the
 * scenario, so the changed run can be saved and repeated.
 */
@NullMarked
package dev.anachron.teach.takeover;

import org.jspecify.annotations.NullMarked;
