/**
 * Programs in WebAssembly as nodes. They reach nothing but what the simulation gives them.
 *
 * <p>They run on Endive, which is small and pure Java. Endive's implementation of system calls
 * (WASI) is not used, since it gives programs the machine's time and files.
 */
@NullMarked
package dev.anachron.wasm;

import org.jspecify.annotations.NullMarked;
