/** The folder of a result: its files as values, and their writing to the disk. */
@NullMarked
package dev.anachron.result;

import org.jspecify.annotations.NullMarked;
