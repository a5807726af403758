/**
 * The one migration of stored scenarios. Text of format 1 becomes today's text here, so that the loader knows only today's form.
 *
 * <p>Four mistakes of format 1 have no equivalent: {@code write a-=5}, {@code only if sum} without a read, a number used as a
 * list, and a software version that does not fit. They stay in the text, and the loader names their lines.
 */
@NullMarked
package dev.anachron.load.stored;

import org.jspecify.annotations.NullMarked;
