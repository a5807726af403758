/** The released jars of MicroRaft as nodes. */
@NullMarked
package dev.anachron.adapter.microraft;

import org.jspecify.annotations.NullMarked;
