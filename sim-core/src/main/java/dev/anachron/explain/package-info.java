/**
 * Stories: why a promise broke, or why a client waited.
 * {@link dev.anachron.explain.story.Explanation} finds the claims of a story, which are data, and
 * {@link dev.anachron.explain.text.Narrator} puts them into words. Nothing here knows a protocol.
 *
 * <p>A story follows causes back through the trace, since matching the run against known situations
 * would be a guess. A story blames a fault only if runs without that fault confirm the blame. An
 * overloaded node loses no message that a story could follow, so overload has separate rules.
 */
@NullMarked
package dev.anachron.explain;

import org.jspecify.annotations.NullMarked;
