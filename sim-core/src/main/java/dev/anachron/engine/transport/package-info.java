/** Carries messages from one process to another. Start with {@code Transport}. */
@NullMarked
package dev.anachron.engine.transport;

import org.jspecify.annotations.NullMarked;
