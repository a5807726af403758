/**
 * Rewrites the classes of a library as they are loaded, so that they use the simulation instead of the machine. Its types are
 * public because rewritten code calls them; they are no API.
 */
@NullMarked
package dev.anachron.rewrite;

import org.jspecify.annotations.NullMarked;
