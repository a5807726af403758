/** Runs a library that was not written for Anachron as a node. An adapter extends {@link dev.anachron.host.HostedNode}. */
@NullMarked
package dev.anachron.host;

import org.jspecify.annotations.NullMarked;
