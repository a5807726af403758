/** Reads the values of EDN and JSON. */
@NullMarked
package dev.anachron.histories.edn;

import org.jspecify.annotations.NullMarked;
