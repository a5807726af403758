/** The promise of append-only logs with offsets. */
@NullMarked
package dev.anachron.check.kafka;

import org.jspecify.annotations.NullMarked;
