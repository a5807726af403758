/**
 * Programs in any language as nodes. They use Maelstrom's protocol, and run in virtual time.
 *
 * <p>A preloaded library gives a program simulated clocks. Go bypasses that library, so Go programs
 * are built with a patched copy of the user's Go runtime. This runtime reports in shared memory
 * when it waits, which is faster than inspecting its threads. Compiling Go to WebAssembly is not
 * the default, since the result runs too slowly.
 *
 * <p>A hunt starts thousands of nodes, but reusing a process would carry its state into the next
 * run. Python nodes are therefore forked from an interpreter that never runs the program itself,
 * and a {@code JavaProgram} runs inside Anachron.
 *
 * <p>Programs print their facts to standard error, so that they also run under Maelstrom, which
 * refuses messages to unknown receivers. Disk faults do not affect the files that a program opens
 * itself, since Anachron would have to simulate a whole file system.
 */
@NullMarked
package dev.anachron.program;

import org.jspecify.annotations.NullMarked;
