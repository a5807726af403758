/** Maelstrom's protocol: its messages, workloads and services. */
@NullMarked
package dev.anachron.program.maelstrom;

import org.jspecify.annotations.NullMarked;
