/** Combines the events of a history into transactions. */
@NullMarked
package dev.anachron.histories.transaction;

import org.jspecify.annotations.NullMarked;
