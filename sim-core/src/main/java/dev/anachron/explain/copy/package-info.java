/** Stories of wrong reads, lost writes and duplicates, which follow the copies of a change. */
@NullMarked
package dev.anachron.explain.copy;

import org.jspecify.annotations.NullMarked;
