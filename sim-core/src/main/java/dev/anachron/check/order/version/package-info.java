/** The order in which a store keeps the changes of an object, by their versions. */
@NullMarked
package dev.anachron.check.order.version;

import org.jspecify.annotations.NullMarked;
