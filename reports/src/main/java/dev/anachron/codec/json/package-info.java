/**
 * Writes JSON without a library, with the same bytes everywhere, so that it also works in a
 * browser.
 */
@NullMarked
package dev.anachron.codec.json;

import org.jspecify.annotations.NullMarked;
