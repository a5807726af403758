/** The words for each measure and promise, which terminal, pages, charts and sweeps share. */
@NullMarked
package dev.anachron.check.words;

import org.jspecify.annotations.NullMarked;
