/**
 * Stores the events of long runs in files, in few bytes each.
 *
 * <p>The files are temporary, and are read from start to end. They are binary, since formatting an
 * event as text takes longer than simulating it. Short traces stay in memory, or a sweep would
 * write thousands of files.
 */
@NullMarked
package dev.anachron.store;

import org.jspecify.annotations.NullMarked;
