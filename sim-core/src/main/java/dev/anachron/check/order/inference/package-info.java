/**
 * Infers the order that the reads demand if each tells which change it saw, and decides whether
 * such an order exists.
 */
@NullMarked
package dev.anachron.check.order.inference;

import org.jspecify.annotations.NullMarked;
