/** The machine on which one node or client runs. Start with {@code SimProcess}. */
@NullMarked
package dev.anachron.engine.process;

import org.jspecify.annotations.NullMarked;
