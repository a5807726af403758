/** Starts the nodes and clients of a set-up, and looks at their states. */
@NullMarked
package dev.anachron.engine.cluster;

import org.jspecify.annotations.NullMarked;
