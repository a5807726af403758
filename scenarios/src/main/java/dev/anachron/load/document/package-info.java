/** A scenario as a whole: its top-level keys, the set-up that its sections make, and its schema. */
@NullMarked
package dev.anachron.load.document;

import org.jspecify.annotations.NullMarked;
