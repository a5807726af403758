/**
 * Generates scenarios over the whole language, and judges their results with code that shares
 * nothing with the checkers. {@code docs/testing.md} describes the method.
 *
 * <p>Judges skip unsuitable runs, and count them by {@code Exemption}. So that this cannot leave a
 * judge idle, a large {@code LongSearchTest} fails if some kind of damage never occurred for a
 * protocol and type of object.
 */
@NullMarked
package dev.anachron.generated;

import org.jspecify.annotations.NullMarked;
