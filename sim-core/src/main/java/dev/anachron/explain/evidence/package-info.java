/** Questions to trace and history that several kinds of stories ask. */
@NullMarked
package dev.anachron.explain.evidence;

import org.jspecify.annotations.NullMarked;
