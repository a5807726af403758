/** A partial order of operations as a graph, with its vector clocks and its cycles. */
@NullMarked
package dev.anachron.check.order.graph;

import org.jspecify.annotations.NullMarked;
