/**
 * The lowest layer: names, virtual time, random streams, hashes, commands and their values.
 *
 * <p>Runs must be repeatable, so the build checks the class files of sim-core against
 * {@code src/build/forbidden.txt}. ArchUnit could do that, but its messages would not say what to
 * call instead. The check cannot see a loop over a map, so only classes marked {@code LookupOnly}
 * may create hash-ordered collections. {@code anachron verify} finds other nondeterminism by
 * repeating a run in another JVM.
 */
@NullMarked
package dev.anachron.base;

import org.jspecify.annotations.NullMarked;
