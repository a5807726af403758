/** The facts that programs note, and what follows from them. */
@NullMarked
package dev.anachron.program.facts;

import org.jspecify.annotations.NullMarked;
