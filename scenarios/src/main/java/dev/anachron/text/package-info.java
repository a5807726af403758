/** Reads text files, and names places and likely spellings in them. */
@NullMarked
package dev.anachron.text;

import org.jspecify.annotations.NullMarked;
