/**
 * The verdicts on an order: the proof of a violation, or whether the history tested the model at
 * all.
 */
@NullMarked
package dev.anachron.check.order.verdict;

import org.jspecify.annotations.NullMarked;
