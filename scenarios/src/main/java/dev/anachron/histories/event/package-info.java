/** The events of a history in any format: their processes, times, pairs and faults. */
@NullMarked
package dev.anachron.histories.event;

import org.jspecify.annotations.NullMarked;
