/** Finds and opens the file of a history, and reads it with the packages beside this one. */
@NullMarked
package dev.anachron.histories.file;

import org.jspecify.annotations.NullMarked;
