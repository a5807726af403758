/** The Raft of Hazelcast's CP subsystem as nodes, from the released jar. */
@NullMarked
package dev.anachron.adapter.hazelcast;

import org.jspecify.annotations.NullMarked;
