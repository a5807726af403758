/** Checks the rules of single steps while a run goes on, since they need more of a node than its trace keeps. */
@NullMarked
package dev.anachron.step;

import org.jspecify.annotations.NullMarked;
