/** Producers and consumers of append-only logs. */
@NullMarked
package dev.anachron.workload.kafka;

import org.jspecify.annotations.NullMarked;
