/**
 * Checks the rules of single steps while a run goes on, since they need more of a node than its
 * trace keeps.
 *
 * <p>They are checked only on request. Noting new facts for them instead would change the hash of
 * every run.
 */
@NullMarked
package dev.anachron.step;

import org.jspecify.annotations.NullMarked;
