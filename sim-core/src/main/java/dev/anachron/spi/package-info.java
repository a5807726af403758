/**
 * All types that an author of a protocol needs. {@link dev.anachron.spi.Protocol},
 * {@link dev.anachron.spi.Node}, {@link dev.anachron.spi.NodeContext},
 * {@link dev.anachron.spi.Message} and {@link dev.anachron.spi.Outbox} make a cluster run; each
 * other type adds one ability.
 */
@NullMarked
package dev.anachron.spi;

import org.jspecify.annotations.NullMarked;
