/** Collects the claims of a story, adds its faults, and puts all in order. */
@NullMarked
package dev.anachron.explain.builder;

import org.jspecify.annotations.NullMarked;
