/**
 * Reads the values of EDN and JSON.
 *
 * <p>Unlike a library's object mapper, {@code EdnReader} keeps the position of each value and
 * continues after errors.
 */
@NullMarked
package dev.anachron.histories.edn;

import org.jspecify.annotations.NullMarked;
