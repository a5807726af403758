/** Recognises the format of a history, and has a reader for each. */
@NullMarked
package dev.anachron.histories.format;

import org.jspecify.annotations.NullMarked;
