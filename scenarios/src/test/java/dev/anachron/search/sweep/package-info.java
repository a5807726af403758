/** Tests of many runs. */
@NullMarked
package dev.anachron.search.sweep;

import org.jspecify.annotations.NullMarked;
