/** Compression that gives the same bytes on every Java. */
@NullMarked
package dev.anachron.codec.pack;

import org.jspecify.annotations.NullMarked;
