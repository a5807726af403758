/**
 * Rewrites the classes of a library as they are loaded, so that they use the simulation instead of
 * the machine. Its types are public because rewritten code calls them; they are no API.
 *
 * <p>Uses of clocks, randomness and hash tables become repeatable. Method references first become
 * lambdas, so they are rewritten like calls. Class initializers run once for all runs, so they get
 * a fixed clock. The iterations of loops are counted, so an endless loop fails at the same point on
 * every machine.
 *
 * <p>Nodes and runs share a class loader. With one per node, Java would compile the library again
 * for every run. A Java agent is not used, since it would also rewrite Anachron and JUnit.
 */
@NullMarked
package dev.anachron.rewrite;

import org.jspecify.annotations.NullMarked;
