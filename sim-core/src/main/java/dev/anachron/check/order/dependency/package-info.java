/**
 * What a history tells for certain about the order of its operations: the order of each client, and
 * the change that each read saw. {@link Dependencies} holds it.
 */
@NullMarked
package dev.anachron.check.order.dependency;

import org.jspecify.annotations.NullMarked;
