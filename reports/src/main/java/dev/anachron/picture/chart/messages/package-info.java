/** Messages between nodes and clients. */
@NullMarked
package dev.anachron.picture.chart.messages;

import org.jspecify.annotations.NullMarked;
