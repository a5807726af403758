/** Injects and heals the faults of a set-up. Start with {@code FaultSchedule}. */
@NullMarked
package dev.anachron.engine.faults;

import org.jspecify.annotations.NullMarked;
