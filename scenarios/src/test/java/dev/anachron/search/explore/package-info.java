/** Everything that can happen is tried, and what is left out makes no difference. */
@NullMarked
package dev.anachron.search.explore;

import org.jspecify.annotations.NullMarked;
