/**
 * The one migration of stored scenarios. Text of an earlier format becomes today's text here, so
 * that the loader knows only today's form.
 *
 * <p>The stored format and the scenario's content decide each change. No step asks what today's
 * loader refuses, since a new refusal would then change the meaning of an old file.
 *
 * <p>Four mistakes of format 1 have no equivalent: {@code write a-=5}, {@code only if sum} without
 * a read, a number used as a list, and a software version that does not fit. Nor does one of format
 * 3: an {@code every} without a gap. Nor does the level {@code session} for changes that overwrite
 * each other, which format 4 accepted. They stay in the text, and the loader names their lines.
 */
@NullMarked
package dev.anachron.load.stored;

import org.jspecify.annotations.NullMarked;
