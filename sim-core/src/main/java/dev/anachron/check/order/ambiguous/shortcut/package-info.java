/** Decides ambiguous answers of counters and sets without the general search. */
@NullMarked
package dev.anachron.check.order.ambiguous.shortcut;

import org.jspecify.annotations.NullMarked;
