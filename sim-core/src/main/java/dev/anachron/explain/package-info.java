/**
 * Stories: why a promise broke, or why a client waited. {@link dev.anachron.explain.story.Explanation} finds the claims of a story,
 * which are data, and {@link dev.anachron.explain.text.Narrator} puts them into words. Nothing here knows a protocol.
 */
@NullMarked
package dev.anachron.explain;

import org.jspecify.annotations.NullMarked;
