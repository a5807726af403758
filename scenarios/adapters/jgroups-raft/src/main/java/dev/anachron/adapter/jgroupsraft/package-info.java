/** The released jars of JGroups-raft as nodes. */
@NullMarked
package dev.anachron.adapter.jgroupsraft;

import org.jspecify.annotations.NullMarked;
