/**
 * Checkers: the verdicts that follow from a history or a trace.
 *
 * <p>Checkers read the facts that nodes noted, not the nodes themselves, so they can also judge a
 * stored trace.
 *
 * <p>If a history omits when operations began, or which client sent them, the models that need this
 * are undecided. Long histories of growing sets and lists are judged directly from what their reads
 * returned, since searching for an order of the operations needs quadratic memory.
 */
@NullMarked
package dev.anachron.check;

import org.jspecify.annotations.NullMarked;
