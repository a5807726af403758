/**
 * Sentences about measured values and about values that were never written, which terminal, pages,
 * charts and sweeps share.
 */
@NullMarked
package dev.anachron.check.words;

import org.jspecify.annotations.NullMarked;
