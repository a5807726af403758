/** The process of a node: its pipes, its clock, and how Anachron knows that it waits. */
@NullMarked
package dev.anachron.program.process;

import org.jspecify.annotations.NullMarked;
