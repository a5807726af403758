/** Runs the released jars of Kafka's KRaft as nodes. */
@NullMarked
package dev.anachron.adapter.kraft;

import org.jspecify.annotations.NullMarked;
